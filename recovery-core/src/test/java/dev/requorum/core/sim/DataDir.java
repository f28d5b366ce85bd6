package dev.requorum.core.sim;

import dev.requorum.core.sim.ClusterVersions.Agreed;
import dev.requorum.ports.disk.LogPosition;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberId;
import java.net.URI;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * What a member has in its data directory: the log with its hard state, and the database as far as
 * entries are committed. What is not flushed is in the log only, and no restore finds it.
 */
final class DataDir {

  /** Where a log begins: an empty cluster, or what was restored. */
  record Base(long revision, List<Member> members, BitSet writes) {}

  /**
   * A client's write, the whole membership from here on, the version of the cluster, or nothing.
   */
  record Entry(long term, int write, Optional<List<Member>> members, Optional<Agreed> agreed) {}

  static final int NO_WRITE = -1;

  final MemberId id;
  final ClusterId cluster;
  final Set<MemberId> removed = new HashSet<>();
  final List<Entry> log = new ArrayList<>();

  /** The numbers of all writes in base and log. */
  final BitSet writes = new BitSet();

  Optional<Base> base = Optional.empty();
  Epoch epoch;
  long term;
  int commit;
  long revision;
  List<Member> members;
  long flushedRevision;
  int flushed;
  Agreed agreed = Agreed.FIRST;

  /** The oldest minor version that starts on it. For a backup, the one that made it. */
  int storage = ClusterVersions.NEWER;

  /** What a defragmentation would give back. */
  long freeBytes;

  boolean crashes;
  boolean corrupt;

  /** Somebody put it in the place of bad data, whose replacement may be decided already. */
  boolean overwroteBadData;

  boolean foreign;

  /** It lacks entries that its leader knows it to have had. */
  boolean wentBack;

  boolean walDamaged;
  boolean databaseDamaged;

  /** Its last reading found the damage. */
  boolean readAsDamaged;

  /** Its files are whole again when etcd starts on them next. */
  boolean repaired;

  /** It was copied while no member ran on the original. */
  boolean copied;

  /** It was created by joining a member that still ran from before a rebuild. */
  boolean joinedFormerLife;

  /** A restore pod made it, and the operator itself deleted that pod when it had succeeded. */
  boolean seenMade;

  DataDir(MemberId id, ClusterId cluster, List<Member> members, Epoch epoch) {
    this.id = id;
    this.cluster = cluster;
    this.members = List.copyOf(members);
    this.epoch = epoch;
  }

  DataDir(MemberId id, ClusterId cluster, Base base, Epoch epoch) {
    this(id, cluster, base.members(), epoch);
    install(base);
    term = 1;
  }

  DataDir copy() {
    DataDir copy = new DataDir(id, cluster, members, epoch).withVersionOf(this);
    copy.removed.addAll(removed);
    copy.log.addAll(log);
    copy.writes.or(writes);
    copy.base = base;
    copy.term = term;
    copy.commit = commit;
    copy.revision = revision;
    copy.flushed = flushed;
    copy.flushedRevision = flushedRevision;
    copy.crashes = crashes;
    copy.corrupt = corrupt;
    copy.wentBack = wentBack;
    copy.walDamaged = walDamaged;
    copy.databaseDamaged = databaseDamaged;
    copy.copied = true;
    return copy;
  }

  /** Drops its history, and goes on with this revision in another life, as after a restore. */
  void raiseTo(long raised, Epoch life) {
    BitSet kept = flushedWrites();
    cutTo(0);
    install(new Base(raised, members, kept));
    epoch = life;
  }

  private void install(Base from) {
    base = Optional.of(from);
    members = from.members();
    revision = from.revision();
    flushedRevision = from.revision();
    writes.or(from.writes());
  }

  Optional<Member> listed(MemberId member) {
    for (Member one : members) {
      if (one.id().equals(member)) {
        return Optional.of(one);
      }
    }
    return Optional.empty();
  }

  boolean votes(MemberId member) {
    return listed(member).filter(one -> !one.learner()).isPresent();
  }

  boolean isVoter() {
    return votes(id);
  }

  boolean isRemoved() {
    return removed.contains(id);
  }

  boolean canCampaign() {
    return base.isPresent() && isVoter() && !isRemoved();
  }

  Set<URI> peerUrls() {
    return members.stream().flatMap(one -> one.peerUrls().stream()).collect(Collectors.toSet());
  }

  /** Returns its members, with one of them changed. */
  List<Member> edited(MemberId member, UnaryOperator<Member> change) {
    return members.stream().map(one -> one.id().equals(member) ? change.apply(one) : one).toList();
  }

  int voters() {
    return (int) members.stream().filter(one -> !one.learner()).count();
  }

  /** As etcd counts it: a cluster begins with an entry for each member. */
  long raftIndex() {
    return (long) commit + base.map(from -> from.members().size()).orElse(0);
  }

  /** The place of the last of so many entries of its log. */
  LogPosition position(int entries) {
    return new LogPosition(
        entries == 0 ? 1 : log.get(entries - 1).term(),
        entries + base.map(from -> (long) from.members().size()).orElse(0L));
  }

  boolean isDamaged() {
    return walDamaged || databaseDamaged;
  }

  /** Whether this data, or the data that it overwrote, is a reason to set the volume aside. */
  boolean isBad() {
    return corrupt || isDamaged() || wentBack || overwroteBadData;
  }

  long lastTerm() {
    return log.isEmpty() ? 0 : log.get(log.size() - 1).term();
  }

  boolean isUpToDateFor(DataDir voter) {
    return lastTerm() > voter.lastTerm()
        || (lastTerm() == voter.lastTerm() && log.size() >= voter.log.size());
  }

  void write(int number) {
    append(new Entry(term, number, Optional.empty(), Optional.empty()));
  }

  void propose(List<Member> next) {
    append(new Entry(term, NO_WRITE, Optional.of(List.copyOf(next)), Optional.empty()));
  }

  void propose(Agreed next) {
    append(new Entry(term, NO_WRITE, Optional.empty(), Optional.of(next)));
  }

  boolean opensWith(int minor) {
    return minor >= Math.max(storage, agreed.minor());
  }

  DataDir withVersionOf(DataDir other) {
    agreed = other.agreed;
    storage = other.storage;
    return this;
  }

  private void append(Entry entry) {
    log.add(entry);
    if (entry.write() >= 0) {
      writes.set(entry.write());
    }
  }

  void truncate(int size) {
    while (log.size() > size) {
      Entry gone = log.remove(log.size() - 1);
      if (gone.write() >= 0) {
        writes.clear(gone.write());
      }
    }
  }

  /** Keeps only so many entries, all of which its database has. */
  void cutTo(int size) {
    truncate(size);
    commit = size;
    revision =
        base.map(Base::revision).orElse(revision)
            + log.stream().filter(one -> one.write() >= 0).count();
    flush();
  }

  /** Takes over so many entries of the leader's log. False if that would undo a commit. */
  @SuppressWarnings("ReferenceEquality") // Two logs agree only where they hold the same object.
  boolean follow(DataDir leader, int most) {
    if (base.isEmpty()) {
      install(leader.base.orElseThrow());
    } else if (base.get() != leader.base.orElseThrow()) {
      return false;
    }
    int common = Math.min(log.size(), leader.log.size());
    while (common > 0 && log.get(common - 1) != leader.log.get(common - 1)) {
      common--;
    }
    if (common < commit) {
      return false;
    }
    truncate(common);
    int until = common + Math.min(most, leader.log.size() - common);
    leader.log.subList(common, until).forEach(this::append);
    term = leader.term;
    epoch = leader.epoch;
    return true;
  }

  void commitTo(int size) {
    while (commit < size) {
      Entry entry = log.get(commit++);
      entry.members().ifPresent(this::become);
      agreed = entry.agreed().filter(next -> next.number() > agreed.number()).orElse(agreed);
      revision += entry.write() >= 0 ? 1 : 0;
    }
  }

  private void become(List<Member> next) {
    for (Member was : members) {
      if (next.stream().noneMatch(one -> one.id().equals(was.id()))) {
        removed.add(was.id());
      }
    }
    members = next;
  }

  void flush() {
    flushed = commit;
    flushedRevision = revision;
  }

  /** The writes in the database as it was flushed. */
  BitSet flushedWrites() {
    BitSet all = new BitSet();
    base.ifPresent(from -> all.or(from.writes()));
    log.stream().limit(flushed).mapToInt(Entry::write).filter(one -> one >= 0).forEach(all::set);
    return all;
  }

  /** The voters once the whole log is applied. */
  List<MemberId> latestVoters() {
    return log.stream()
        .flatMap(entry -> entry.members().stream())
        .reduce((earlier, later) -> later)
        .orElse(members)
        .stream()
        .filter(one -> !one.learner())
        .map(Member::id)
        .toList();
  }

  boolean changesMembership() {
    return log.subList(commit, log.size()).stream().anyMatch(one -> one.members().isPresent());
  }

  @Override
  public String toString() {
    return "%s in %s, term %d, log %d, committed %d, revision %d, members %s"
        .formatted(id, epoch, term, log.size(), commit, revision, members);
  }
}
