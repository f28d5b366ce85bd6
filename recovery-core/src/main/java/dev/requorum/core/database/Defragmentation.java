package dev.requorum.core.database;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.internal.growth.Rollout;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which member gives its free space back next. A member does not answer while it does that,
 * and nothing begins unless all answer. So no two do it at once, even if another operator began the
 * first.
 *
 * <p>It also ends the alarm NOSPACE when all members have room. It never compacts, because clients
 * may need the history.
 */
public final class Defragmentation {

  /** Free space that a compaction leaves every hour is needed again, unless the limit is near. */
  private static final Duration REST = Duration.ofHours(12);

  private static final Duration BETWEEN_TRIES = Duration.ofMinutes(5);

  private final Limits limits;
  private final UpkeepRecord record;

  private Defragmentation(Limits limits, UpkeepRecord record) {
    this.limits = limits;
    this.record = record;
  }

  /**
   * Returns the next step; empty if there is none.
   *
   * @param turn the last one of the recovery engine
   */
  public static Optional<UpkeepStep> decide(UpkeepGoal goal, Turn turn, UpkeepRecord record) {
    Defragmentation rules = new Defragmentation(new Limits(goal, turn), record);
    return record.trouble(turn.observation().at()).isEmpty() && rules.isAllowed()
        ? rules.step()
        : Optional.empty();
  }

  private Optional<UpkeepStep> step() {
    return needlessAlarm()
        .<UpkeepStep>map(alarm -> new UpkeepStep.ClearAlarm(alarm, endpoints()))
        .or(() -> next().map(this::step));
  }

  private UpkeepStep step(Voter voter) {
    if (!fitsOnVolume(voter)) {
      return new UpkeepStep.LackRoom(voter.name());
    }
    return successor(voter)
        .<UpkeepStep>map(next -> new UpkeepStep.MoveLeader(endpoint(voter), next))
        .orElseGet(() -> new UpkeepStep.Defragment(endpoint(voter), endpoints()));
  }

  /** Whether the owner allows it now, the engine is idle, and the cluster can spare a member. */
  private boolean isAllowed() {
    return limits.goal().enabled()
        && turn().decision().reason() == Reason.AS_DESIRED
        && Rollout.obstacle(turn().observation(), turn().assessment()).isEmpty()
        && turn().assessment().alarms().stream()
            .allMatch(alarm -> alarm.kind() == Alarm.Kind.NOSPACE)
        && (isFull() || (voters().size() >= 3 && isInWindow() && limits.defect().isEmpty()));
  }

  private boolean isInWindow() {
    return limits.goal().window().stream()
        .allMatch(window -> window.contains(turn().observation().at()));
  }

  /** An alarm that can end, since all members have room. */
  private Optional<Alarm> needlessAlarm() {
    boolean room = statuses().allMatch(one -> limits.quota().leavesRoom(one.dbSize()));
    return room ? turn().assessment().alarms().stream().findFirst() : Optional.empty();
  }

  /**
   * The member whose turn it is. A full etcd does not count its free space any more, so one member
   * tries it from time to time. That tells how much the others can free.
   */
  private Optional<Voter> next() {
    Comparator<Voter> followersFirst = Comparator.comparing(this::leads).thenComparing(Voter::name);
    boolean mayTry = isFull() && voters().stream().allMatch(one -> rested(one, BETWEEN_TRIES));
    return voters().stream()
        .filter(
            one -> freesEnough(one) || (mayTry && !limits.quota().leavesRoom(status(one).dbSize())))
        .min(followersFirst);
  }

  private boolean freesEnough(Voter voter) {
    long size = status(voter).dbSize();
    long free = size - inUse(voter);
    return limits.quota().isWorth(free)
        && (limits.room(voter).isNear()
            ? rested(voter, BETWEEN_TRIES)
            : free >= size / 2 && rested(voter, REST));
  }

  private long inUse(Voter voter) {
    return isFull()
        ? statuses().mapToLong(MemberStatus::dbSizeInUse).min().orElseThrow()
        : status(voter).dbSizeInUse();
  }

  /**
   * etcd writes the new database beside the old one. What else is on the volume is an estimate,
   * which must not keep a full database from its only cure.
   */
  private boolean fitsOnVolume(Voter voter) {
    Room room = limits.room(voter);
    return isFull()
        ? room.claim().stream().allMatch(claim -> claim.capacity() > room.size() + inUse(voter))
        : room.holdsCopy(inUse(voter));
  }

  /** Who has to lead before this member begins; empty if it does not lead, or is alone. */
  private Optional<Voter> successor(Voter voter) {
    return leads(voter)
        ? voters().stream()
            .filter(other -> !leads(other))
            .min(Comparator.comparing(other -> status(other).dbSize()))
        : Optional.empty();
  }

  private boolean rested(Voter voter, Duration time) {
    Instant last = record.ended().getOrDefault(voter.name(), Instant.MIN);
    return last.plus(time).isBefore(turn().observation().at());
  }

  private Turn turn() {
    return limits.turn();
  }

  private boolean isFull() {
    return !turn().assessment().alarms().isEmpty();
  }

  private boolean leads(Voter voter) {
    return status(voter).leadsItself();
  }

  private List<Voter> voters() {
    return turn().assessment().voters();
  }

  private Stream<MemberStatus> statuses() {
    return voters().stream().map(Defragmentation::status);
  }

  private static MemberStatus status(Voter voter) {
    return voter.status().orElseThrow();
  }

  private List<MemberEndpoint> endpoints() {
    return voters().stream().map(this::endpoint).toList();
  }

  private MemberEndpoint endpoint(Voter voter) {
    return turn().observation().etcd().answer(voter.name()).orElseThrow().endpoint();
  }
}
