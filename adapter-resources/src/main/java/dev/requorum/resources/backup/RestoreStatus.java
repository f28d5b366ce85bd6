package dev.requorum.resources.backup;

import dev.requorum.core.restore.RestoreAnswer;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.RestoreRequest;
import dev.requorum.ports.restore.RestorePoint;
import dev.requorum.ports.task.Moment;
import dev.requorum.resources.api.EtcdRestore;
import dev.requorum.resources.validation.Times;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Translates between an EtcdRestore and the types of the core. */
record RestoreStatus(EtcdRestore resource) {
  RestoreRequest request() {
    return new RestoreRequest(resource.getMetadata().getName(), resource.getMetadata().getUid());
  }

  /** Empty if its time is on no calendar, such as February 30. */
  Optional<Moment> moment() {
    return moment(resource.getSpec().at, resource.getSpec().revision);
  }

  static Optional<Moment> moment(String at, @Nullable Long revision) {
    return revision != null
        ? Optional.of(new Moment(Optional.empty(), OptionalLong.of(revision)))
        : Times.instant(at).map(time -> new Moment(Optional.of(time), OptionalLong.empty()));
  }

  Instant createdAt() {
    return Instant.parse(resource.getMetadata().getCreationTimestamp());
  }

  boolean hasBegun() {
    return status().map(status -> status.incident).isPresent();
  }

  Optional<RestorePoint> point() {
    return status()
        .map(status -> status.data)
        .map(
            data ->
                new RestorePoint(
                    request(),
                    new Backup(data.file, Instant.parse(data.time), data.revision),
                    Optional.ofNullable(data.whyNoLater),
                    Optional.ofNullable(data.node),
                    data.checkedBy,
                    Instant.parse(data.checkedAt)));
  }

  private Optional<EtcdRestore.Status> status() {
    return Optional.ofNullable(resource.getStatus());
  }

  /** Whether the status says this already. Its message has all of the plan. */
  boolean says(RestoreAnswer.Phase phase, String message, Optional<RestorePoint> point) {
    return resource.phase().equals(Optional.of(phase.word()))
        && message.equals(resource.getStatus().message)
        && point().equals(point);
  }

  /** The fields of the status beside phase, message and conditions. */
  static Map<String, Object> fields(RestoreAnswer answer) {
    Map<String, Object> fields = new HashMap<>();
    answer.point().ifPresent(point -> fields.put("data", data(point)));
    answer
        .plan()
        .ifPresent(
            plan ->
                fields.put(
                    "plan",
                    Map.of(
                        "hash", plan.hash(), "discardedRevisionsAtLeast", plan.discardsAtLeast())));
    answer.incident().ifPresent(id -> fields.put("incident", id));
    return fields;
  }

  private static EtcdRestore.Data data(RestorePoint point) {
    var data = new EtcdRestore.Data();
    data.file = point.backup().name();
    data.revision = point.backup().revision();
    data.time = point.backup().takenAt().toString();
    point.whyNoLater().ifPresent(why -> data.whyNoLater = why);
    data.checkedAt = point.checkedAt().toString();
    data.checkedBy = point.check();
    point.node().ifPresent(node -> data.node = node);
    return data;
  }
}
