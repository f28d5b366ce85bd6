package dev.requorum.programs.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.programs.bolt.NotUnderstood;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Follows the members from a snapshot through the changes in the log, without the database. etcd
 * rejects some changes after they were committed, so an entry alone proves nothing.
 */
final class Membership {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final long ADD_VOTER = 0;
  private static final long REMOVE = 1;
  private static final long UPDATE = 2;
  private static final long ADD_LEARNER = 3;

  /** An entry that changes the membership. A promotion has the type that adds a voter. */
  record Change(long type, long id, boolean promotes, Set<String> peerUrls) {
    static Change parse(ByteBuffer data) throws NotUnderstood {
      NotUnderstood unknown = new NotUnderstood("the WAL has an unknown change of the membership");
      Message change =
          Message.parse(data).filter(one -> one.number(3) != 0).orElseThrow(() -> unknown);
      try {
        JsonNode member = JSON.readTree(UTF_8.decode(change.bytes(4)).toString());
        return new Change(
            change.number(2),
            change.number(3),
            member.path("isPromote").asBoolean(),
            Membership.peerUrls(member));
      } catch (JsonProcessingException e) {
        throw unknown;
      }
    }
  }

  private final Set<Long> voters = new HashSet<>();
  private final Set<Long> learners = new HashSet<>();
  private final Set<Long> removed = new HashSet<>();

  /**
   * Has only those who are certainly members, with the URLs that they certainly have. How many
   * learners etcd accepts is an option, which is not on the disk.
   */
  private final Map<Long, Set<String>> peerUrls = new HashMap<>();

  private boolean unknown;

  private Membership() {}

  /**
   * The members at a snapshot.
   *
   * @param configuration raft's {@code ConfState} in the WAL; no bytes at the start of the log
   */
  static Membership of(ByteBuffer configuration, Optional<SnapshotFile> file) {
    Membership members = new Membership();
    Optional<Message> state = Message.parse(configuration).filter(one -> one.has("nnnnn"));
    members.unknown = state.filter(one -> one.numbers(3).isEmpty()).isEmpty();
    state.ifPresent(one -> members.voters.addAll(one.numbers(1)));
    state.ifPresent(one -> members.learners.addAll(one.numbers(2)));
    file.filter(one -> one.peerUrls().keySet().equals(members.all()))
        .ifPresent(
            one -> {
              members.peerUrls.putAll(one.peerUrls());
              members.removed.addAll(one.removed());
            });
    return members;
  }

  static Set<String> peerUrls(JsonNode member) {
    return Streams.stream(member.path("peerURLs"))
        .map(JsonNode::asText)
        .collect(Collectors.toSet());
  }

  /** Empty if this is no id, as etcd writes them. */
  static Optional<Long> id(String hex) {
    return Optional.of(hex)
        .filter(any -> hex.matches("\\p{XDigit}{1,16}"))
        .map(any -> Long.parseUnsignedLong(hex, 16));
  }

  void apply(Change change) {
    long id = change.id();
    if (change.type() == REMOVE) {
      remove(id);
    } else if (change.type() == UPDATE) {
      update(change);
    } else if (change.type() == ADD_VOTER && change.promotes()) {
      // A leader proposes this only for a learner that it has, so that one was accepted.
      if (learners.remove(id)) {
        voters.add(id);
      }
    } else if (change.type() == ADD_VOTER || change.type() == ADD_LEARNER) {
      add(change);
    } else {
      unknown = true;
    }
  }

  private void remove(long id) {
    if (peerUrls.remove(id) != null || voters.contains(id)) {
      removed.add(id);
    }
    voters.remove(id);
    learners.remove(id);
  }

  private void update(Change change) {
    if (!knowsAllUrls()) {
      peerUrls.remove(change.id());
    } else if (!hasUrlOfAnother(change)) {
      peerUrls.replace(change.id(), change.peerUrls());
    }
  }

  private void add(Change change) {
    long id = change.id();
    if (removed.contains(id)
        || voters.contains(id)
        || peerUrls.containsKey(id)
        || hasUrlOfAnother(change)) {
      return;
    }
    boolean votes = change.type() == ADD_VOTER;
    if (knowsAllUrls() && (votes || learners.isEmpty())) {
      peerUrls.put(id, change.peerUrls());
    } else if (votes) {
      unknown = true;
    }
    (votes ? voters : learners).add(id);
  }

  private boolean knowsAllUrls() {
    return peerUrls.keySet().containsAll(all());
  }

  private boolean hasUrlOfAnother(Change change) {
    return peerUrls.entrySet().stream()
        .filter(member -> member.getKey() != change.id())
        .anyMatch(member -> !Collections.disjoint(member.getValue(), change.peerUrls()));
  }

  private Set<Long> all() {
    return Sets.union(voters, learners);
  }

  /** Empty if they are unknown. A member that has not received its first entries knows none. */
  Optional<List<MemberId>> voters() {
    return unknown || voters.isEmpty()
        ? Optional.empty()
        : Optional.of(voters.stream().map(MemberId::new).sorted().toList());
  }
}
