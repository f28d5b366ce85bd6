package dev.requorum.core.trust;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The replacement of a CA")
class CaReplacementTest extends CaFixture {

  @Test
  @DisplayName("begins at once with trust in both, the former CA first")
  void begins() {
    CaReplacement<String> next = advance(ASKED, BEGUN.plusMillis(1500));

    assertThat(next).isEqualTo(with(TRUSTED, "since", BEGUN.plusSeconds(1)));
    assertThat(next.trusted()).containsExactly("old", "new");
  }

  @Test
  @DisplayName("hands out new certificates after an hour, and drops the former CA after another")
  void goesOn() {
    CaReplacement<String> inUse = advance(TRUSTED, LATER);
    CaReplacement<String> done = advance(inUse, LATER.plus(HOUR));

    assertThat(inUse).isEqualTo(with(IN_USE, "since", LATER));
    assertThat(done)
        .isEqualTo(new CaReplacement<>(Set.of("new"), Set.of("new"), true, LATER.plus(HOUR)));
    assertThat(done.isUnderWay()).isFalse();
  }

  @Test
  @DisplayName("does not look at the members before its time, nor when it is over")
  void looksOnlyIfNeeded() {
    var done = new CaReplacement<>(Set.of("new"), Set.of("new"), true, BEGUN);

    assertThat(advance(TRUSTED, LATER.minusSeconds(1))).isEqualTo(TRUSTED);
    assertThat(advance(done, LATER)).isEqualTo(done);
    assertThat(looks).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1 to restart", "PODS hidden", "STATEFUL_SET hidden", "0 1 2 no pod"})
  @DisplayName("hands out no new certificate unless all pods are known to have restarted")
  void awaitsRestarts(String look) {
    members = Look.of(look);

    assertThat(advance(TRUSTED, LATER)).isEqualTo(TRUSTED);
  }

  @Test
  @DisplayName("hands out no new certificate while the StatefulSet names only the former CA")
  void awaitsTheStatefulSet() {
    namedByStatefulSet = Set.of("old");

    assertThat(advance(TRUSTED, LATER)).isEqualTo(TRUSTED);
  }

  @Test
  @DisplayName("keeps the former CA while a member presents its certificate")
  void awaitsCertificates() {
    withOldCertificate = Set.of("demo-2");

    assertThat(advance(IN_USE, LATER)).isEqualTo(IN_USE);
  }

  /** The columns: the look, a member with a former certificate, and whether all have a new one. */
  @Table(
      """
      3 voters    |        | true
      3 voters    | demo-2 | false
      # not every member can be asked
      2 pod ends  |        | false
      PODS hidden |        | false
      """)
  @DisplayName("has reached the peers only if each pod is seen to present a new certificate:")
  void peers(Look look, String former, boolean all) {
    members = look;
    withOldCertificate = former == null ? Set.of() : Set.of(former);

    assertThat(engine().allPeersPresent("new"::equals)).isEqualTo(all);
  }

  @Test
  @DisplayName("of an own CA counts from its creation, and then from the last new certificate")
  void ofOwnCa() {
    Set<String> both = Set.of("old", "new");

    assertThat(CaReplacement.awaiting("new", BEGUN, both)).isEqualTo(TRUSTED);
    assertThat(CaReplacement.signedBy("new", List.of(LATER, BEGUN), both))
        .isEqualTo(with(IN_USE, "since", LATER));
  }

  @Test
  @DisplayName(
      "passes on first and renewed certificates at once, and none while one has another CA")
  void ofAnotherIssuer() {
    Set<String> old = Set.of("old");
    List<Set<String>> mixed = List.of(old, Set.of("new"));

    assertThat(CaReplacement.passingOn(List.of(old, old), false, Set.of(), BEGUN))
        .isEqualTo(new CaReplacement<>(old, old, true, BEGUN));
    assertThat(CaReplacement.passingOn(mixed, false, old, BEGUN))
        .isEqualTo(new CaReplacement<>(old, Set.of("old", "new"), false, BEGUN));
    assertThat(CaReplacement.passingOn(mixed, true, old, BEGUN).newestInUse()).isTrue();
  }
}
