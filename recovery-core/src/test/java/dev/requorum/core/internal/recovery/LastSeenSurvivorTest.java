package dev.requorum.core.internal.recovery;

import static dev.requorum.core.model.Look.healthy;
import static dev.requorum.core.model.Look.id;
import static dev.requorum.core.model.Look.name;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.internal.plan.Plan;
import dev.requorum.core.model.Answers;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Reason;
import dev.requorum.ports.RecoveryWish;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.Survivor;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("S23")
@Tag("S26")
@DisplayName("S23, S26: a survivor that could not be asked, demo-2 of three")
class LastSeenSurvivorTest {

  private static final RecoveryPolicy POLICY = RecoveryPolicy.defaults();

  @Test
  @DisplayName("is planned with as a restore, and the plan says that it was only last seen")
  void plan() {
    RecoveryPlan plan = weigh(left()).plan().orElseThrow();
    assertThat(plan.strategy()).isEqualTo(Strategy.RESTORE);
    assertThat(plan.survivor()).isEqualTo(Survivor.lastSeenAt(id(2), name(2), 2, 40));
    assertThat(plan.passedOver()).isEmpty();
    assertThat(Words.plan(plan)).isEqualTo("Restore from demo-2, last seen at revision 40");
  }

  @Test
  @DisplayName("is forced where that was asked for, as any other")
  void forceAskedFor() {
    RecoveryWish force =
        new RecoveryWish(
            RecoveryWish.Mode.AUTOMATIC, Optional.of(Strategy.FORCE_NEW_CLUSTER), Optional.empty());
    RecoveryPlan plan = weigh(left().wish(force)).plan().orElseThrow();
    assertThat(plan.strategy()).isEqualTo(Strategy.FORCE_NEW_CLUSTER);
    assertThat(plan.why()).isEmpty();
  }

  @ParameterizedTest(name = "image tag {0}, {1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          v3.5.9  | 2 restarted               | VERSION_UNSAFE   | etcd v3.5.9 cannot raise the revision
          latest  | 2 restarted               | VERSION_UNSAFE   | latest" is not an etcd release
                  | 2 restarted               | VERSION_UNSAFE   | is not an etcd release
          # the tag is not that of its pod
          v3.6.16 | 2 pod outdated            | TEMPLATE_CHANGED | demo-2
          v3.6.16 | 1 own volume; 1 restarted | NO_SURVIVOR      | demo-1, demo-2 cannot tell
          """)
  @DisplayName("is not planned with:")
  void obstacle(String tag, String given, Reason reason, String inWords) {
    Plan plan = weigh(left().imageTag(Optional.ofNullable(tag)).but(given));
    assertThat(plan.plan()).isEmpty();
    assertThat(plan.hold().orElseThrow().reason()).isEqualTo(reason);
    assertThat(plan.hold().orElseThrow().message()).contains(inWords);
  }

  @Test
  @DisplayName("is passed over by a survivor that answers and is behind, after it was waited for")
  void fresherThanWhoAnswers() {
    Look look = healthy(5).gone(0).gone(1).gone(2).answer(3, Answers.freshness(3, 45, 35));
    look.restarted(4).leaderless();
    RecoveryPlan plan = weigh(look).plan().orElseThrow();
    assertThat(plan.survivor().ordinal()).isEqualTo(3);
    assertThat(plan.passedOver()).singleElement().returns("demo-4", p -> p.name());
  }

  private static Look left() {
    return healthy(3).gone(0).gone(1).restarted(2).leaderless();
  }

  private static Plan weigh(Look look) {
    look.leaderless();
    var record = Recorded.detecting(look, Duration.ofMinutes(20), 50);
    return Plan.of(new Situation(look.seen(), look.assess(), record, POLICY));
  }
}
