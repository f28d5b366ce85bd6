package dev.requorum.core.internal.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Copy;
import dev.requorum.ports.record.PassedOver;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.Survivor;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Example;
import net.jqwik.api.Label;
import net.jqwik.api.Tag;

@Label("The hash of a plan")
class PlanHashProperties {

  private static final Survivor ANSWERED = new Survivor(Look.id(2), "demo-2", 2, 0, 0, 40);
  private static final PassedOver FIRST = new PassedOver(Look.id(0), "demo-0", "claim-0", 44);
  private static final PassedOver SECOND = new PassedOver(Look.id(1), "demo-1", "claim-1", 44);

  private PlanDraft draft = new PlanDraft(RecoveryPolicy.defaults(), "i-1");
  private StrategyChoice choice = new StrategyChoice(Optional.of(Strategy.RESTORE), "");
  private Survivor survivor = ANSWERED;
  private List<PassedOver> passedOver = List.of(FIRST, SECOND);
  private final Look look = Look.of("lost");

  @Example
  @Tag("S06")
  @Label(
      "The hash of a plan changes with each of its facts: the incident, the strategy, the survivor and"
          + " its revision, the bump, the members that are given up, and who is missing and why")
  void sensitive() {
    changes(() -> draft = Copy.with(draft, "incident", "i-2"));
    changes(() -> draft = new PlanDraft(RecoveryPolicy.builder().revisionBump(7).build(), "i-2"));
    changes(() -> choice = new StrategyChoice(Optional.of(Strategy.FORCE_NEW_CLUSTER), ""));
    changes(() -> survivor = Copy.with(survivor, "basis", Survivor.Basis.LAST_SEEN));
    changes(() -> survivor = Copy.with(survivor, "id", Look.newId(2)));
    for (String figure : List.of("raftTerm", "raftIndex", "revision")) {
      changes(() -> survivor = Copy.with(survivor, figure, 99L));
    }
    changes(() -> passedOver = List.of(FIRST));
    changes(() -> passedOver = List.of(Copy.with(passedOver.get(0), "volumeUid", "another")));
    changes(() -> passedOver = List.of(Copy.with(passedOver.get(0), "revision", 45L)));
    changes(() -> look.but("1 own volume"));
  }

  @Example
  @Tag("S06")
  @Label("The hash of a plan does not change with the wording or the order of things")
  void stable() {
    String approved = "289d3013dc9ee278";
    assertThat(hash()).isEqualTo(approved);
    choice = new StrategyChoice(choice.strategy(), "other words");
    passedOver = List.of(SECOND, FIRST);
    look.but("1 new volume");
    assertThat(hash()).isEqualTo(approved);
  }

  private void changes(Runnable fact) {
    String before = hash();
    fact.run();
    assertThat(hash()).isNotEqualTo(before);
  }

  private String hash() {
    return draft
        .of(survivor, choice, passedOver, look.situation().with(Recorded.overdue(look)))
        .hash();
  }
}
