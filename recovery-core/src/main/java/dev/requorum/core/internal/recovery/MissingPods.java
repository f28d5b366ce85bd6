package dev.requorum.core.internal.recovery;

import dev.requorum.core.Messages;
import dev.requorum.core.internal.MemberVolume;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Missing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The voters that have their volumes, but no chance to come back: Kubernetes has not created their
 * pods, or no scheduler has answered for them. The cause makes no difference. It may be a webhook,
 * a quota or a controller that is down.
 */
public record MissingPods(Situation now) {

  private static final Duration BETWEEN_RETRIES = Duration.ofSeconds(30);

  List<String> members() {
    return now.assessment().missing(Missing.DOWN).stream()
        .map(Voter::name)
        .filter(name -> MemberVolume.canHavePod(name, now.seen()))
        .filter(name -> now.workload().pod(name).map(MissingPods::awaitsScheduler).orElse(true))
        .sorted()
        .toList();
  }

  NextStep waiting() {
    List<String> members = members();
    String why = now.workload().whyDown(members.get(0));
    return NextStep.hold(
        Reason.PODS_MISSING,
        Words.around(
            "The grace period stands still until Kubernetes creates and schedules the pods of %s%s"
                .formatted(Messages.names(members), why.isEmpty() ? "" : ": "),
            why,
            ""));
  }

  /**
   * The StatefulSet controller doubles its pause after each refusal, up to 16 minutes. So it is
   * asked to try again every half minute.
   *
   * @return the last time at which that was due; empty before the first
   */
  public static Optional<Instant> lastRetry(Incident incident, Instant at) {
    long retries = Duration.between(incident.detectedAt(), at).dividedBy(BETWEEN_RETRIES);
    return retries > 0
        ? Optional.of(incident.detectedAt().plus(BETWEEN_RETRIES.multipliedBy(retries)))
        : Optional.empty();
  }

  private static boolean awaitsScheduler(PodView pod) {
    return pod.node().isEmpty() && !pod.terminating() && pod.lastingTrouble().isEmpty();
  }
}
