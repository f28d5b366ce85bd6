package dev.requorum.fabric8.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.requorum.ports.Reason;
import dev.requorum.ports.Worded;
import dev.requorum.ports.record.Kept;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.Survivor;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Translates between today's format of an incident and those of other releases ({@code
 * docs/decisions/0019}). An unknown label, such as a reason, becomes the usual one of its phase.
 * What a decision depends on, such as the phase or the strategy, is never guessed.
 */
final class OtherReleases {

  private static final Set<String> ONLY_FORMAT_1 = Set.of("survivor", "armedAt", "preservedCopy");

  private OtherReleases() {}

  /** Adds what releases that know only format 1 require. */
  static void addFormerFields(IncidentStatus status) {
    if (status.startedAt != null) {
      status.survivor = status.plan.survivor;
      status.armedAt = status.noReturnAt;
    }
    if (status.restore != null) {
      status.restore.since = status.startedAt;
    }
  }

  /** Leaves out what is false, so that the definition of an earlier release keeps such a record. */
  static void dropDefaults(IncidentStatus status) {
    if (status.plan != null && !status.plan.drains) {
      status.plan.drains = null;
    }
    if (status.plan != null && !status.plan.complete) {
      status.plan.complete = null;
    }
    if (status.restore != null && !status.restore.drains) {
      status.restore.drains = null;
    }
  }

  /** Earlier releases refuse {@code abandonedAt} beside a data loss. The step says the same. */
  static void dropAbandonedAt(IncidentStatus status) {
    if (status.dataLoss != null) {
      status.abandonedAt = null;
    }
  }

  /** Whether any field of an incident is there. All required ones must be there then. */
  static boolean isIncident(ObjectNode fields) {
    return fields.properties().stream().anyMatch(field -> !ONLY_FORMAT_1.contains(field.getKey()));
  }

  /** Adds the fields that another release did not store, or stored elsewhere. */
  static void upgrade(ObjectNode incident) {
    derive(incident, "stepSince", "/completedAt", "/startedAt", "/detectedAt");
    if (incident.has("dataLoss") && incident.path("step").asText().equals(Step.ABANDON.word())) {
      derive(incident, "abandonedAt", "/stepSince");
      incident.remove("noReturnAt");
    } else {
      // No loss is recorded before the point of no return.
      derive(incident, "noReturnAt", "/armedAt", "/dataLoss/recoveredAt");
    }
    if (incident.path("step").asText().equals("Release")) {
      derive(incident.put("step", Step.ABANDON.word()), "abandonedAt", "/stepSince");
    }
    // Before there were plans, the survivor was always forced.
    if (!incident.has("plan") && incident.has("survivor")) {
      ObjectNode plan = incident.putObject("plan").put("why", "").put("hash", "");
      plan.put("strategy", Strategy.FORCE_NEW_CLUSTER.word()).put("revisionBump", 0);
      plan.set("survivor", incident.get("survivor"));
    }
    if (incident.at("/plan/survivor") instanceof ObjectNode survivor && !survivor.has("basis")) {
      survivor.put("basis", Survivor.Basis.ANSWERED.word());
    }
    // Another try costs seconds, and is safe until the survivor is started.
    if (incident.get("restore") instanceof ObjectNode restore && !restore.has("unusable")) {
      restore.put("unusable", !incident.has("noReturnAt"));
    }
    for (String part : List.of("plan", "restore")) {
      if (incident.get(part) instanceof ObjectNode fields && !fields.has("drains")) {
        fields.put("drains", false);
      }
    }
    if (incident.get("plan") instanceof ObjectNode plan && !plan.has("complete")) {
      plan.put("complete", false);
    }
    replaceUnknownLabels(incident);
  }

  /** If the field is missing, takes it from the first of these sources that exists. */
  private static void derive(ObjectNode incident, String field, String... sources) {
    Stream.of(sources)
        .map(incident::at)
        .filter(JsonNode::isTextual)
        .forEach(value -> incident.putIfAbsent(field, value));
  }

  private static void replaceUnknownLabels(ObjectNode incident) {
    incident.put("message", incident.path("message").asText());
    if (incident.get("restore") instanceof ObjectNode restore
        && known(Kept.values(), restore.path("kept")).isEmpty()) {
      restore.remove("kept");
    }
    if (incident.has("step") && known(Step.values(), incident.get("step")).isEmpty()) {
      incident.put("step", Step.FENCE.word());
    }
    if (known(Reason.values(), incident.path("reason")).isEmpty()) {
      Optional<Phase> phase = known(Phase.values(), incident.path("phase"));
      incident.put("reason", phase.map(OtherReleases::usualReason).map(Reason::word).orElse(null));
    }
  }

  private static Reason usualReason(Phase phase) {
    return switch (phase) {
      case DETECTING -> Reason.QUORUM_LOST;
      case REBUILDING -> Reason.RECOVERY_STARTED;
      case SCALING_OUT -> Reason.RECOVERY_SCALING_OUT;
      case COMPLETED -> Reason.RECOVERY_COMPLETED;
    };
  }

  private static <E extends Worded> Optional<E> known(E[] all, JsonNode word) {
    return Stream.of(all).filter(one -> one.word().equals(word.asText())).findFirst();
  }
}
