package dev.requorum.resources.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.requorum.core.restore.KeyRestoreAnswer;
import dev.requorum.core.restore.KeyRestoreRecord;
import dev.requorum.fabric8.objects.Owners;
import dev.requorum.fabric8.task.TaskJson;
import dev.requorum.ports.Worded;
import dev.requorum.ports.keys.KeyMode;
import dev.requorum.ports.keys.KeyOrder;
import dev.requorum.ports.keys.KeyPlan;
import dev.requorum.ports.keys.KeyProgress;
import dev.requorum.ports.keys.KeyReport;
import dev.requorum.ports.task.Moment;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.EtcdKeyRestore;
import dev.requorum.resources.database.UpkeepAsked;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.net.URI;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Translates between an EtcdKeyRestore and the types of the core, whose fields have the same names.
 */
record KeyRestoreStatus(EtcdKeyRestore resource) {

  Optional<Moment> moment() {
    return RestoreStatus.moment(resource.getSpec().at, resource.getSpec().revision);
  }

  /** The prefix under which keys are written. */
  String target() {
    return Objects.requireNonNullElse(resource.getSpec().into, resource.getSpec().prefix);
  }

  /** It does not hold up the deletion of the request, which would take one more right. */
  OwnerReference asOwner() {
    return Owners.controlledBy(resource).edit().withBlockOwnerDeletion(false).build();
  }

  KeyRestoreRecord record() {
    return Optional.ofNullable(resource.getStatus())
        .map(
            status ->
                new KeyRestoreRecord(
                    Optional.ofNullable(status.timeline)
                        .map(
                            timeline ->
                                new KeyRestoreRecord.Begun(
                                    timeline,
                                    new KeyReport(
                                        TaskJson.convert(status.plan, KeyPlan.class),
                                        TaskJson.convert(status.progress, KeyProgress.class)))),
                    Objects.requireNonNullElse(status.lostPods, 0)))
        .orElse(KeyRestoreRecord.NEW);
  }

  KeyOrder order(EtcdCluster cluster, Map<String, URI> members) {
    return new KeyOrder(
        cluster.ref(),
        cluster.uid(),
        members,
        hex(resource.getSpec().prefix),
        hex(target()),
        Worded.of(KeyMode.class, resource.getSpec().mode),
        UpkeepAsked.txnLimits(cluster),
        record().begun().map(one -> one.report().plan()));
  }

  private static String hex(String prefix) {
    return HexFormat.of().formatHex(prefix.getBytes(UTF_8));
  }

  /** Whether the status says this already. The message has the hash of the plan. */
  boolean says(KeyRestoreAnswer answer, String message) {
    return resource.phase().equals(Optional.of(answer.phase().word()))
        && message.equals(resource.getStatus().message)
        && record().equals(answer.record());
  }

  /** The fields of the status beside phase, message and conditions. */
  static Map<String, Object> fields(KeyRestoreAnswer answer) {
    Map<String, Object> fields = new HashMap<>(Map.of("lostPods", answer.record().lostPods()));
    answer
        .plan()
        .map(plan -> TaskJson.convert(plan, EtcdKeyRestore.Plan.class))
        .ifPresent(
            plan -> {
              answer.hash().ifPresent(hash -> plan.hash = hash);
              fields.put("plan", plan);
            });
    answer
        .record()
        .begun()
        .ifPresent(
            begun ->
                fields.putAll(
                    Map.of("timeline", begun.timeline(), "progress", begun.report().progress())));
    return fields;
  }
}
