package dev.requorum.resources.backup;

import dev.requorum.resources.api.OneTimeRequest;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Says the phase of a request in the conditions that Helm and Flux read. */
final class RequestConditions {
  private RequestConditions() {}

  /** {@code Stalled} tells them that waiting does not help. The reason is the phase. */
  static List<Condition> of(OneTimeRequest request, String phase, String message, Instant now) {
    boolean succeeded = phase.equals(OneTimeRequest.SUCCEEDED);
    String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
    Condition ready =
        new ConditionBuilder()
            .withType("Ready")
            .withStatus(succeeded ? "True" : "False")
            .withReason(phase)
            .withMessage(message)
            .withObservedGeneration(request.getMetadata().getGeneration())
            .withLastTransitionTime(succeeded ? time : request.getMetadata().getCreationTimestamp())
            .build();
    Condition stalled =
        ready.edit().withType("Stalled").withStatus("True").withLastTransitionTime(time).build();
    return phase.equals(OneTimeRequest.FAILED) ? List.of(ready, stalled) : List.of(ready);
  }
}
