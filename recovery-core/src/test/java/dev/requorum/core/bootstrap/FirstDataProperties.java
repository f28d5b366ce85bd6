package dev.requorum.core.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.Reason;
import dev.requorum.ports.bootstrap.BootstrapAct;
import dev.requorum.ports.bootstrap.BootstrapView;
import dev.requorum.ports.bootstrap.BootstrapView.ClaimState;
import dev.requorum.ports.bootstrap.BootstrapView.PodState;
import dev.requorum.ports.bootstrap.BootstrapView.Source;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

@Label("The data of a new cluster")
class FirstDataProperties {

  /** Whatever can be seen of the manifest, the claim, the pod and the status. */
  @Provide
  Arbitrary<BootstrapView> views() {
    Arbitrary<BootstrapView.Pod> pods =
        Combinators.combine(
                Arbitraries.of(PodState.class), Arbitraries.of(true, false), Arbitraries.of(0, 90))
            .as(
                (state, written, age) ->
                    new BootstrapView.Pod("pod", state, "words", written, Duration.ofSeconds(age)));
    return Combinators.combine(
            Arbitraries.of(Source.class).optional(0.8),
            Arbitraries.of(ClaimState.class),
            Arbitraries.of(true, false),
            pods.optional(0.8),
            Arbitraries.of(Reason.DATA_RESTORED, Reason.STARTED_EMPTY, Reason.BOOTSTRAP_IGNORED)
                .optional(0.8))
        .as(
            (source, claim, othersHaveData, pod, reported) ->
                new BootstrapView(
                    source,
                    new BootstrapView.Claim("data", claim),
                    othersHaveData || claim == ClaimState.USED ? List.of("data") : List.of(),
                    pod,
                    reported));
  }

  @Property
  @Tag("B07")
  @Label(
      "A cluster whose manifest names data starts without any only if it may, and was never backed up")
  void neverEmptyByMistake(@ForAll("views") BootstrapView seen) {
    boolean hasData =
        seen.claim().state() == ClaimState.RESTORED || !seen.claimsWithData().isEmpty();
    boolean firstDay =
        seen.source().equals(Optional.of(Source.BACKUP_OR_EMPTY))
            && podIs(PodState.NEVER_BACKED_UP, seen);

    assertThat(starts(seen) && seen.source().isPresent() && !hasData && !firstDay).isFalse();
  }

  @Property
  @Tag("B07")
  @Label("A bootstrap restores nothing beside existing data, except a copy that the manifest names")
  void neverBesideData(@ForAll("views") BootstrapView seen) {
    boolean restores = Bootstrap.decide(seen).acts().contains(BootstrapAct.CREATE_POD);

    assertThat(
            restores
                && !seen.claimsWithData().isEmpty()
                && !seen.source().equals(Optional.of(Source.COPY)))
        .isFalse();
  }

  @Property
  @Tag("B07")
  @Label(
      "A bootstrap deletes only a claim that the operator made and no member has used, and only the cluster's own pod")
  void deletesOnlyItsOwn(@ForAll("views") BootstrapView seen) {
    List<BootstrapAct> acts = Bootstrap.decide(seen).acts();
    boolean unusedAndOwn =
        Set.of(ClaimState.RESERVED, ClaimState.OUTDATED).contains(seen.claim().state());

    assertThat(acts.contains(BootstrapAct.DELETE_CLAIM) && !unusedAndOwn).isFalse();
    assertThat(acts.contains(BootstrapAct.DELETE_POD) && podIs(PodState.FOREIGN, seen)).isFalse();
  }

  @Property
  @Tag("B07")
  @Label("The status says how a bootstrap ended before the members start")
  void saysHowItEnded(@ForAll("views") BootstrapView seen) {
    assertThat(starts(seen) && seen.source().isPresent() && seen.reported().isEmpty()).isFalse();
  }

  private static boolean starts(BootstrapView seen) {
    return Bootstrap.decide(seen).next() instanceof BootstrapStep.Start;
  }

  private static boolean podIs(PodState state, BootstrapView seen) {
    return seen.pod().filter(pod -> pod.state() == state).isPresent();
  }
}
