package dev.requorum.core.restore;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.internal.Sha256;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.restore.KeyRestoreAnswer.Act;
import dev.requorum.core.restore.KeyRestoreRecord.Begun;
import dev.requorum.core.restore.RestoreAnswer.Phase;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.keys.KeyPlan;
import dev.requorum.ports.keys.KeyPod;
import dev.requorum.ports.keys.KeyReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides what becomes of a request for the keys of one prefix. Its pod makes a plan, and writes
 * only once the approval of that plan is stored. A plan holds for one timeline of the cluster.
 */
public final class KeyRestores {
  /** The annotation of the cluster whose value approves the plan with that hash. */
  public static final String APPROVAL = "operator.etcd.io/approve-key-restore";

  /** The pod keeps its scratch space and its login while it waits. */
  private static final Duration TO_BEGIN = Duration.ofHours(1);

  private static final int MOST_LOST_PODS = 10;
  private static final int HASH_DIGITS = 12;

  /** For the revisions and lengths that etcd stores with a key. */
  private static final int AROUND_KEY = 64;

  private final KeyRestoreObservation seen;
  private final Turn turn;
  private final AskedMoment moment;
  private final Optional<Begun> begun;

  private KeyRestores(KeyRestoreObservation seen) {
    this.seen = seen;
    turn = seen.turn();
    moment = new AskedMoment(seen.moment(), seen.createdAt(), seen.log(), turn);
    begun = seen.record().begun();
  }

  public static KeyRestoreAnswer decide(KeyRestoreObservation seen) {
    return new KeyRestores(seen).decide();
  }

  private KeyRestoreAnswer decide() {
    if (begun.filter(one -> !one.timeline().equals(seen.timeline())).isPresent()) {
      return fail(
          "The cluster was rebuilt after the plan, and may have lost keys that were written. Ask again for a new plan");
    }
    if (begun.isEmpty() && hasLasted(seen.createdAt(), TO_BEGIN)) {
      return fail("It has not begun within an hour" + obstacle().map(". "::concat).orElse(""));
    }
    if (Incidents.rebuilding(turn.record()).isPresent()
        || seen.pod().filter(pod -> !pod.timeline().equals(seen.timeline())).isPresent()) {
      return say(Phase.PENDING, "Waiting until the cluster is rebuilt", Act.DISCARD);
    }
    return seen.pod().map(this::follow).orElseGet(this::start);
  }

  private KeyRestoreAnswer start() {
    if (moment.refusal().isPresent()) {
      return fail(moment.refusal().get());
    }
    return obstacle()
        .or(
            () ->
                Optional.of(AskedMoment.WAITING)
                    .filter(any -> begun.isEmpty() && moment.isWorthWaiting()))
        .map(why -> say(Phase.PENDING, why, Act.NONE))
        .orElseGet(() -> say(Phase.CHECKING, "Starting the pod that reads the keys", Act.START));
  }

  private Optional<String> obstacle() {
    if (turn.decision().reason() == Reason.PAUSED) {
      return Optional.of("Waiting, because the cluster is paused");
    }
    if (turn.assessment().verdict() != Verdict.QUORATE) {
      return Optional.of("Waiting, because the cluster is not known to have a quorum");
    }
    return turn.assessment().alarms().stream()
        .findAny()
        .map(any -> "Waiting, because etcd has raised an alarm");
  }

  private KeyRestoreAnswer follow(KeyPod pod) {
    if (pod.state() instanceof KeyPod.Planned planned) {
      return begun.isPresent()
          ? goOn(begun.get().report(), planned.report())
          : offer(planned.report());
    }
    if (pod.state() instanceof KeyPod.Refused refused) {
      return fail("The pod says: " + refused.why());
    }
    if (pod.state() instanceof KeyPod.Died died) {
      return replace(died.why());
    }
    if (pod.state() instanceof KeyPod.Starting starting) {
      String why = Words.because(starting.trouble().orElse(""));
      return hasLasted(pod.createdAt(), AskedMoment.PATIENCE)
          ? fail("The pod does not start" + why)
          : say(Phase.CHECKING, "Starting the pod that reads the keys" + why, Act.NONE);
    }
    // Its port is closed while Java starts.
    Optional<String> trouble =
        ((KeyPod.Reading) pod.state())
            .trouble()
            .filter(any -> hasLasted(pod.createdAt(), Duration.ofSeconds(30)));
    return say(Phase.CHECKING, "Waiting for the pod" + Words.because(trouble.orElse("")), Act.NONE);
  }

  private KeyRestoreAnswer replace(String why) {
    int lost = seen.record().lostPods() + 1;
    return lost >= MOST_LOST_PODS
        ? fail("%d pods in a row have ended early%s".formatted(lost, Words.because(why)))
        : answer(
            unlessBegun(Phase.CHECKING),
            "Replacing the pod" + Words.because(why),
            new KeyRestoreRecord(begun, lost),
            Act.DISCARD);
  }

  private KeyRestoreAnswer offer(KeyReport report) {
    KeyPlan plan = report.plan();
    String words = KeyWords.plan(plan, plan.whyNoLater().or(moment::whyNoLater));
    if (plan.keys().writes() == 0) {
      return plan.keys().stored() == 0
          ? fail(words + ". Check the prefix and the moment")
          : new KeyRestoreAnswer(
              Phase.SUCCEEDED,
              "There is nothing to write. " + words,
              seen.record(),
              Optional.of(plan),
              Optional.empty(),
              Act.CLEAN_UP);
    }
    Optional<String> lack = lackOfRoom(plan);
    if (lack.isPresent()) {
      return fail(lack.get());
    }
    String hash =
        Sha256.shortened(
            List.of(seen.id(), seen.timeline(), plan.file(), plan.revision(), plan.comparedAt())
                .toString(),
            HASH_DIGITS);
    if (!seen.approval().equals(Optional.of(hash))) {
      return new KeyRestoreAnswer(
          Phase.AWAITING_APPROVAL,
          "%s. To approve that, annotate the cluster with %s=%s".formatted(words, APPROVAL, hash),
          seen.record(),
          Optional.of(plan),
          Optional.of(hash),
          Act.NONE);
    }
    return obstacle()
        .map(why -> say(Phase.PENDING, "It is approved. " + why, Act.NONE))
        .orElseGet(() -> goOn(report, report));
  }

  /** The pages of the database may be only half full. */
  private Optional<String> lackOfRoom(KeyPlan plan) {
    long needed = 2 * (plan.bytes() + AROUND_KEY * plan.keys().writes());
    long used =
        turn.assessment().up().stream()
            .flatMap(voter -> voter.status().stream())
            .mapToLong(MemberStatus::dbSizeInUse)
            .max()
            .orElse(0);
    return seen.quota().leavesRoom(used + needed)
        ? Optional.empty()
        : Optional.of(
            "The keys may take %d MiB beside the %d MiB in use, which is too much for the quota of %d MiB. Raise the quota, or restore fewer keys"
                .formatted((needed >> 20) + 1, used >> 20, seen.quota().bytes() >> 20));
  }

  private KeyRestoreAnswer goOn(KeyReport stored, KeyReport now) {
    if (!now.plan().equals(stored.plan())) {
      return replace("it has another plan than the approved one");
    }
    var record =
        new KeyRestoreRecord(
            Optional.of(new Begun(seen.timeline(), now)),
            now.progress().written() > stored.progress().written() ? 0 : seen.record().lostPods());
    String words = "Wrote " + KeyWords.progress(now);
    return now.hasNoWriteLeft()
        ? answer(Phase.SUCCEEDED, words, record, Act.CLEAN_UP)
        : answer(Phase.RUNNING, words, record, Act.LET_WRITE);
  }

  private KeyRestoreAnswer fail(String why) {
    String written =
        begun
            .map(one -> "Wrote at least " + KeyWords.progress(one.report()))
            .orElse("Nothing was written");
    return answer(Phase.FAILED, written + ". " + why, seen.record(), Act.CLEAN_UP);
  }

  private KeyRestoreAnswer say(Phase phase, String message, Act act) {
    return answer(unlessBegun(phase), message, seen.record(), act);
  }

  private Phase unlessBegun(Phase phase) {
    return begun.isPresent() ? Phase.RUNNING : phase;
  }

  private static KeyRestoreAnswer answer(
      Phase phase, String message, KeyRestoreRecord record, Act act) {
    return new KeyRestoreAnswer(
        phase,
        message,
        record,
        record.begun().map(one -> one.report().plan()),
        Optional.empty(),
        act);
  }

  private boolean hasLasted(Instant since, Duration time) {
    return !turn.observation().at().isBefore(since.plus(time));
  }
}
