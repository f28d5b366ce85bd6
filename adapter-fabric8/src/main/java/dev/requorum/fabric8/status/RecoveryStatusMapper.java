package dev.requorum.fabric8.status;

import static dev.requorum.fabric8.status.RecordBinding.JSON;

import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.List;
import java.util.Optional;

/** Converts the recovery record to {@code status.recovery} and back, without losing anything. */
public final class RecoveryStatusMapper {

  /** Components whose fields are stored in their parent object, the outermost first. */
  static final List<String> INLINED = List.of("incident", "progress", "commitment");

  private static final List<String> OUTLIVE_INCIDENTS =
      List.of("attempts", "history", "lastKnown", "replacements", "hashCheck", "spentChoice");

  private RecoveryStatusMapper() {}

  /** Returns the record in the form in which it is stored. */
  public static RecoveryStatus toStatus(RecoveryRecord record) {
    ObjectNode tree = JSON.valueToTree(record);
    for (String name : INLINED) {
      for (JsonNode parent : tree.findParents(name)) {
        ObjectNode fields = (ObjectNode) parent;
        fields.setAll((ObjectNode) fields.remove(name));
      }
    }
    RecoveryStatus status = RecoveryStatusJson.read(tree).orElseThrow();
    record.incident().ifPresent(incident -> addDerivedFields(incident, status));
    for (int i = 0; i < status.history.size(); i++) {
      addDerivedFields(record.history().get(i), status.history.get(i));
    }
    return status;
  }

  private static void addDerivedFields(Incident incident, IncidentStatus status) {
    incident.completedAt().ifPresent(at -> status.completedAt = at.toString());
    incident.newDirectory().ifPresent(name -> status.restore.directory = name);
    OtherReleases.addFormerFields(status);
    OtherReleases.dropDefaults(status);
    OtherReleases.dropAbandonedAt(status);
  }

  /**
   * Returns the record that was stored as this status, or the empty record if there is no status.
   *
   * @throws UnreadableStatusException if a field is missing or invalid
   */
  public static RecoveryRecord toRecord(Optional<RecoveryStatus> stored) {
    return stored.map(RecoveryStatusMapper::read).orElseGet(RecoveryRecord::empty);
  }

  private static RecoveryRecord read(RecoveryStatus status) {
    ObjectNode incident = JSON.valueToTree(status);
    ObjectNode tree = JSON.createObjectNode();
    for (String name : OUTLIVE_INCIDENTS) {
      tree.set(name, incident.remove(name));
    }
    if (OtherReleases.isIncident(incident)) {
      tree.set("incident", nest(incident));
    }
    for (JsonNode entry : tree.get("history")) {
      if (entry instanceof ObjectNode earlier) {
        nest(earlier);
      }
    }
    return RecoveryStatusJson.convert(
        JSON, tree, RecoveryRecord.class, RecoveryStatusMapper::problem);
  }

  /** Gives each inlined component all fields of the incident. It skips those of the others. */
  private static ObjectNode nest(ObjectNode incident) {
    OtherReleases.upgrade(incident);
    ObjectNode fields = JSON.createObjectNode().setAll(incident);
    incident.set("progress", fields);
    return incident.has("startedAt") ? incident.set("commitment", fields) : incident;
  }

  /** The fields of a status have the right types, so a mismatch can only be a missing value. */
  private static String problem(JsonMappingException e) {
    if (e instanceof ValueInstantiationException) {
      return " breaks a rule: " + e.getCause().getMessage();
    }
    return e instanceof MismatchedInputException ? " is missing" : " " + e.getOriginalMessage();
  }
}
