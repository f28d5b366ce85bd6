package dev.requorum.core.internal.rebuild;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Observation;
import dev.requorum.core.internal.Origin;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.rebuild.SurvivorHealth;
import dev.requorum.ports.Fact;
import dev.requorum.ports.kubernetes.RestoreOrder;
import dev.requorum.ports.kubernetes.StatefulSetView;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FormerLoginsTest {

  private static final Optional<String> REVOKED = Optional.of("2026-01-31T11:55:00Z");

  @ParameterizedTest
  @EnumSource(Origin.class)
  @DisplayName(
      "Each order for a backup removes the logins that were taken back, however small it is")
  void ordered(Origin origin) {
    RestoreOrder order = order(origin, REVOKED);

    assertThat(order.withoutTopUp().withoutDraining().keepingLeases().loginsRevokedAt())
        .isEqualTo(origin == Origin.OWN_DISK ? Optional.empty() : REVOKED);
    assertThat(order).isEqualTo(order(origin, REVOKED)).hasSameHashCodeAs(order(origin, REVOKED));
    assertThat(order.withLoginsRevokedAt(Optional.empty()))
        .isEqualTo(order(origin, Optional.empty()))
        .isNotEqualTo(order.withLoginsRevokedAt(REVOKED));
  }

  private static RestoreOrder order(Origin origin, Optional<String> revokedAt) {
    RecoveryPlan plan =
        switch (origin) {
          case OWN_DISK -> Recorded.plan(Strategy.RESTORE, 2);
          case LAST_BACKUP -> with(Recorded.requestedPlan(), "request", Optional.empty());
          case REQUEST -> Recorded.requestedPlan();
        };
    Look look = Rebuilds.look("stopped", Strategy.RESTORE);
    Situation now = look.situation().with(Recorded.rebuilding(look, Step.RESTORE, plan, 1));
    StatefulSetView set = now.statefulSet().withLoginsRevokedAt(revokedAt);
    Observation seen =
        with(
            now.seen(),
            "workload",
            with(now.workload(), "statefulSet", Fact.known(Optional.of(set))));
    return new RebuildContext(
            with(now, "seen", seen), SurvivorHealth.leadsItself(), Rehearsals.none())
        .source()
        .order(now.incident().restore().orElseThrow());
  }
}
