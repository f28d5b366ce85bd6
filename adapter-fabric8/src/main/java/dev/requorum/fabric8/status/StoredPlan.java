package dev.requorum.fabric8.status;

import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.PassedOver;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RestoreRequest;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.Survivor;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** {@link RecoveryPlan} with its addition as a field, which is stored only if it is not empty. */
record StoredPlan(
    Strategy strategy,
    String why,
    Survivor survivor,
    long revisionBump,
    List<PassedOver> passedOver,
    OptionalLong databaseBytes,
    Optional<Backup> backup,
    String hash,
    boolean drains,
    List<String> unusableVolumes,
    boolean complete,
    Optional<RestoreRequest> request,
    Optional<List<String>> doubtfulVolumes) {

  static StoredPlan of(RecoveryPlan plan) {
    return new StoredPlan(
        plan.strategy(),
        plan.why(),
        plan.survivor(),
        plan.revisionBump(),
        plan.passedOver(),
        plan.databaseBytes(),
        plan.backup(),
        plan.hash(),
        plan.drains(),
        plan.unusableVolumes(),
        plan.complete(),
        plan.request(),
        Optional.of(plan.doubtfulVolumes()).filter(names -> !names.isEmpty()));
  }

  RecoveryPlan read() {
    return new RecoveryPlan(
            strategy,
            why,
            survivor,
            revisionBump,
            passedOver,
            databaseBytes,
            backup,
            hash,
            drains,
            unusableVolumes,
            complete,
            request)
        .withDoubtfulVolumes(doubtfulVolumes.orElse(List.of()));
  }
}
