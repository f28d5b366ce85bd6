package dev.requorum.core.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.access.SecretRotation.Logins;
import dev.requorum.core.access.SecretRotation.Seen;
import dev.requorum.core.access.SecretRotation.Step;
import dev.requorum.core.access.UserLogin.Found;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

@Label("Taking back what has leaked")
class RotationProperties {
  private static final Instant ASKED = Instant.parse("2026-12-21T03:00:00Z");
  private static final Duration OVERLAP = Duration.ofHours(1);
  private static final Authorities FORMER = cas("former");
  private static final Authorities NEW = cas("new");
  private static final SecretRotation BEGUN =
      SecretRotation.begin(ASKED, FORMER, Optional.empty(), ASKED);

  private static Authorities cas(String... keys) {
    return new Authorities(Set.of(keys), Set.of(keys), true);
  }

  @Provide
  Arbitrary<List<Seen>> looks() {
    return Combinators.combine(
            Arbitraries.integers().between(0, 150),
            Arbitraries.of(
                FORMER,
                cas("former", "new"),
                new Authorities(Set.of("new"), Set.of("new", "former"), true),
                NEW,
                NEW,
                NEW),
            Arbitraries.of(Logins.class),
            Arbitraries.of(true, true, false))
        .as(
            (minutes, cas, logins, restarted) ->
                new Seen(ASKED.plus(Duration.ofMinutes(minutes)), cas, logins, restarted))
        .list()
        .ofMaxSize(60)
        .map(all -> all.stream().sorted(Comparator.comparing(Seen::at)).toList());
  }

  @Property
  @Tag("A03")
  @Label(
      "A rotation of secrets is done only when no former CA is accepted, no former login is left, and all members have restarted after the logins were removed")
  void done(@ForAll("looks") List<Seen> looks) {
    SecretRotation rotation = BEGUN;
    for (Seen seen : looks) {
      SecretRotation next = rotation.next(seen, OVERLAP);
      if (next.step() == Step.DONE && rotation.step() != Step.DONE) {
        assertThat(seen).isEqualTo(new Seen(next.since(), NEW, Logins.NEW, true));
        assertThat(rotation.revokedAt()).isPresent().isEqualTo(next.revokedAt());
      }
      rotation = next;
    }
  }

  @Property
  @Tag("A03")
  @Label(
      "In a rotation of secrets, former logins work until clients had the whole overlap to read their Secrets, counted from when all had new ones")
  void overlap(@ForAll("looks") List<Seen> looks) {
    Optional<Instant> handedOut =
        looks.stream()
            .filter(seen -> seen.restarted() && seen.logins() != Logins.BEHIND)
            .map(Seen::at)
            .findFirst();
    SecretRotation rotation = BEGUN;
    for (Seen seen : looks) {
      SecretRotation next = rotation.next(seen, OVERLAP);
      if (rotation.overlaps() && !next.overlaps() && seen.logins() != Logins.NEW) {
        assertThat(seen.at()).isAfterOrEqualTo(handedOut.orElseThrow().plus(OVERLAP));
      }
      rotation = next;
    }
  }

  @Property
  @Tag("A03")
  @Label(
      "Whatever was seen before, a rotation of secrets ends when its steps are followed. The same request begins no second one")
  void ends(@ForAll("looks") List<Seen> looks) {
    SecretRotation rotation = after(looks);
    for (int step = 0; step < 4; step++) {
      rotation =
          rotation.next(new Seen(ASKED.plus(Duration.ofDays(1)), NEW, Logins.NEW, true), OVERLAP);
    }

    assertThat(rotation.step()).isEqualTo(Step.DONE);
    assertThat(SecretRotation.isAsked(Optional.of(rotation), ASKED, ASKED)).isFalse();
    assertThat(SecretRotation.isAsked(Optional.of(rotation), ASKED.plusSeconds(1), ASKED)).isTrue();
  }

  @Property
  @Tag("A03")
  @Label(
      "A second request to rotate secrets replaces the CAs of both requests, and older backups go on losing their logins")
  void again(@ForAll("looks") List<Seen> looks) {
    SecretRotation first = after(looks);
    Instant later = ASKED.plus(Duration.ofDays(1));

    SecretRotation second =
        SecretRotation.begin(
            later,
            new Authorities(Set.of("new"), Set.of("new", "former", "company"), true),
            Optional.of(first),
            later);

    assertThat(second.formerCas()).containsExactlyInAnyOrder("former", "new");
    assertThat(second.revokedAt()).isEqualTo(first.revokedAt());
  }

  @Example
  @Tag("A03")
  @Label(
      "A request to rotate secrets that is older than the cluster came with its manifest, and begins nothing")
  void copiedRequest() {
    assertThat(SecretRotation.isAsked(Optional.empty(), ASKED, ASKED.plusSeconds(1))).isFalse();
  }

  @Example
  @Tag("A03")
  @Label(
      "A rotation of secrets asks a human for another CA only if the operator cannot get rid of the former one")
  void anotherCa() {
    assertThat(BEGUN.needsAnotherCa(FORMER)).isFalse();
    assertThat(BEGUN.needsAnotherCa(new Authorities(FORMER.own(), FORMER.own(), false))).isTrue();
    assertThat(
            BEGUN.needsAnotherCa(
                new Authorities(Set.of("former", "new"), Set.of("former", "new"), false)))
        .isFalse();
    assertThat(BEGUN.needsAnotherCa(new Authorities(NEW.own(), Set.of("former", "new"), true)))
        .isTrue();
  }

  @Property
  @Tag("A04")
  @Label(
      "A user whose Secret is deleted gets another name, and the former one ends at once. A Secret that cannot be read changes nothing")
  void newLogin(@ForAll boolean exposed) {
    UserLogin inUse = UserLogin.first().asIssued();

    UserLogin next = inUse.next(Found.NO_LOGIN, Optional.empty(), exposed);

    assertThat(next.number()).isOne();
    assertThat(next.former(Optional.empty())).isEmpty();
    assertThat(next.next(Found.NO_LOGIN, Optional.empty(), exposed)).isEqualTo(next);
    assertThat(inUse.next(Found.UNKNOWN, Optional.empty(), exposed)).isEqualTo(inUse);
  }

  @Property
  @Tag("A04")
  @Label(
      "A rotation of secrets gives one new login to each user that a reader of the cluster's Secrets could be, and keeps the former one only while it overlaps")
  void followsRotation(@ForAll("looks") List<Seen> looks, @ForAll boolean exposed) {
    UserLogin login = UserLogin.first().asIssued().next(Found.LOGIN, Optional.of(BEGUN), exposed);
    Optional<SecretRotation> later = Optional.of(after(looks));

    assertThat(login.number()).isEqualTo(exposed ? 1 : 0);
    assertThat(login.next(Found.LOGIN, later, exposed)).isEqualTo(login);
    assertThat(login.former(later).isPresent())
        .isEqualTo(exposed && later.orElseThrow().overlaps());
  }

  private static SecretRotation after(List<Seen> looks) {
    SecretRotation rotation = BEGUN;
    for (Seen seen : looks) {
      rotation = rotation.next(seen, OVERLAP);
    }
    return rotation;
  }
}
