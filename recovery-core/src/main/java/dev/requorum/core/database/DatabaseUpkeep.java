package dev.requorum.core.database;

import dev.requorum.core.engine.Turn;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.Defragmenter;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.MemberProbe;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.ports.etcd.ProbeLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Carries out what {@link Defragmentation} decides for one cluster, one step at a time. It keeps
 * its record in memory and starts no thread. Call it from one thread at a time.
 */
public final class DatabaseUpkeep {

  private static final String NO_ROOM =
      "its volume has no room for a copy of the data. Raise spec.storageSpec.volumeSizeRequest";
  private static final ProbeLimits RECHECK =
      new ProbeLimits(Duration.ofSeconds(2), Duration.ofSeconds(2));

  private record Running(UpkeepStep step, Defragmenter.Run run) {}

  private final MemberProbe probe;
  private final Membership membership;
  private final Defragmenter defragmenter;
  private UpkeepRecord record = UpkeepRecord.empty();
  private Optional<Running> running = Optional.empty();
  private Optional<String> dataDirectory = Optional.empty();

  public DatabaseUpkeep(MemberProbe probe, Membership membership, Defragmenter defragmenter) {
    this.probe = probe;
    this.membership = membership;
    this.defragmenter = defragmenter;
  }

  /** Whether {@link #advance} would begin a step. */
  public boolean isDue(UpkeepGoal goal, Turn turn) {
    forgetFormerDatabases(turn);
    return Defragmentation.decide(goal, turn, record).isPresent();
  }

  /** The member that is being defragmented, or with which {@link #advance} would begin. */
  public Optional<String> resting(UpkeepGoal goal, Turn turn, boolean mayBegin) {
    forgetFormerDatabases(turn);
    return running
        .map(Running::step)
        .or(() -> Defragmentation.decide(goal, turn, record).filter(any -> mayBegin))
        .filter(UpkeepStep.Defragment.class::isInstance)
        .flatMap(UpkeepStep::tried);
  }

  /** Whether a step has begun, and was not seen to end. */
  public boolean isBusy() {
    return running.isPresent();
  }

  /** Why no space can be freed now; empty if nothing failed lately. */
  public Optional<String> trouble(Instant now) {
    return record.trouble(now);
  }

  /**
   * Follows the step that is under way, or begins the next one. Returns that step; then call again
   * within seconds.
   *
   * @param turn the last one of the recovery engine
   * @param mayBegin false while something else needs the members, such as a backup
   */
  public Optional<UpkeepStep> advance(UpkeepGoal goal, Turn turn, boolean mayBegin) {
    forgetFormerDatabases(turn);
    if (running.isPresent()) {
      Running last = running.get();
      // This turn may be older than the end, so the next one decides.
      last.run().outcome().ifPresent(outcome -> end(last.step(), outcome, turn.observation().at()));
      return Optional.of(last.step());
    }
    Optional<UpkeepStep> step =
        mayBegin
            ? Defragmentation.decide(goal, turn, record).filter(this::isStillSafe)
            : Optional.empty();
    running = step.map(next -> new Running(next, begin(next)));
    return step;
  }

  /** A rebuild replaces all databases, so no earlier step says anything about them. */
  private void forgetFormerDatabases(Turn turn) {
    Optional<String> current = turn.record().lastKnown().dataDirectory();
    if (!current.equals(dataDirectory)) {
      dataDirectory = current;
      record = UpkeepRecord.empty();
      running = Optional.empty();
    }
  }

  private void end(UpkeepStep step, Outcome outcome, Instant now) {
    record = record.after(step, outcome, now);
    running = Optional.empty();
  }

  /**
   * This process may have stood still since its turn, while another one began with another member.
   */
  private boolean isStillSafe(UpkeepStep step) {
    if (step instanceof UpkeepStep.Defragment defragment) {
      EtcdView now = probe.probe(defragment.voters(), RECHECK);
      return defragment.voters().stream().allMatch(voter -> now.status(voter.name()).isPresent());
    }
    return true;
  }

  private Defragmenter.Run begin(UpkeepStep step) {
    try {
      if (step instanceof UpkeepStep.Defragment defragment) {
        return defragmenter.defragment(defragment.member());
      } else if (step instanceof UpkeepStep.MoveLeader move) {
        return ended(membership.moveLeader(move.leader(), move.successor().id()));
      } else if (step instanceof UpkeepStep.ClearAlarm clear) {
        return ended(membership.clearAlarm(clear.voters(), clear.alarm()));
      }
      return ended(Outcome.refused(NO_ROOM));
    } catch (PortFailure e) {
      return ended(Outcome.refused(e.getMessage()));
    }
  }

  private static Defragmenter.Run ended(Outcome outcome) {
    return () -> Optional.of(outcome);
  }
}
