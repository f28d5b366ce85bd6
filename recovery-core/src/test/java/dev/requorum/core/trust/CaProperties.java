package dev.requorum.core.trust;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.BeforeTry;

@Label("A new CA")
@PropertyDefaults(tries = 30)
class CaProperties extends CaFixture {

  @BeforeTry
  void reset() {
    members = Look.of("3 voters");
    withOldCertificate = Set.of();
  }

  @Property
  @Tag("B06")
  @Label(
      "No member gets a certificate of a new CA while any member has not restarted to trust it, however long that takes")
  void trustComesFirst(
      @ForAll @IntRange(max = 2) int member, @ForAll @IntRange(max = 1000) int hours) {
    members = Look.of(member + " to restart");

    assertThat(advance(advance(ASKED, BEGUN), BEGUN.plus(HOUR.multipliedBy(hours))).newestInUse())
        .isFalse();
  }

  @Property
  @Tag("B06")
  @Label(
      "A CA that is being replaced is trusted while any member presents one of its certificates, or cannot be asked")
  void distrustComesLast(
      @ForAll @IntRange(max = 2) int member,
      @ForAll boolean answers,
      @ForAll @IntRange(max = 1000) int hours) {
    if (answers) {
      withOldCertificate = Set.of(Look.name(member));
    } else {
      members.pod(member, "ip", Optional.empty());
    }

    assertThat(advance(IN_USE, BEGUN.plus(HOUR.multipliedBy(hours))).trusted()).contains("old");
  }

  @Property
  @Tag("B06")
  @Label(
      "While a CA is replaced, clients have the whole overlap after each step, and the replacement ends after three steps")
  void clientsHaveTime(@ForAll @IntRange(min = 10, max = 120) int minutesBetweenLooks) {
    List<Instant> steps = new ArrayList<>();
    CaReplacement<String> state = ASKED;
    for (int look = 0; look < 20; look++) {
      CaReplacement<String> next =
          advance(state, BEGUN.plusSeconds(60L * look * minutesBetweenLooks));
      if (!next.equals(state)) {
        steps.add(next.since());
      }
      state = next;
    }

    assertThat(state.isUnderWay()).isFalse();
    assertThat(steps).hasSize(3);
    assertThat(steps.get(1)).isAfterOrEqualTo(steps.get(0).plus(HOUR));
    assertThat(steps.get(2)).isAfterOrEqualTo(steps.get(1).plus(HOUR));
  }
}
