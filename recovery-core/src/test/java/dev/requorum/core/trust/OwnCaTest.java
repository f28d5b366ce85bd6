package dev.requorum.core.trust;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.trust.OwnCa.Step;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The operator's own CA")
class OwnCaTest {

  private static final Instant NOW = Look.AT;
  private static final Instant EARLIER = NOW.minusSeconds(60);
  private static final OwnCa SOUND =
      new OwnCa(
          NOW,
          true,
          new OwnCa.Stored(true, true, false),
          1,
          false,
          Optional.of(EARLIER),
          Optional.empty(),
          List.of(NOW.plusSeconds(1)));
  private static final OwnCa AGING = with(SOUND, "renewals", List.of(NOW));

  @Test
  @DisplayName("is created only for a manifest that is followed")
  void first() {
    OwnCa none = with(SOUND, "stored", new OwnCa.Stored(false, false, false));

    assertThat(none.decide()).isEqualTo(Step.CREATE_FIRST);
    assertThat(with(none, "mayChange", false).decide()).isEqualTo(Step.WAIT);
  }

  @Test
  @DisplayName(
      "is replaced when it is to be renewed, unless a replacement is under way or the cluster is paused")
  void aging() {
    assertThat(SOUND.decide()).isEqualTo(Step.GO_ON);
    assertThat(AGING.decide()).isEqualTo(Step.BEGIN_REPLACEMENT);
    assertThat(with(AGING, "hasNext", true).decide()).isEqualTo(Step.GO_ON);
    assertThat(with(AGING, "trustedCas", 2).decide()).isEqualTo(Step.GO_ON);
    assertThat(with(AGING, "mayChange", false).decide()).isEqualTo(Step.HOLD);
  }

  @Test
  @DisplayName("is replaced at the time that the owner names, if it is older than that")
  void asked() {
    assertThat(askedSince(NOW)).isEqualTo(Step.BEGIN_REPLACEMENT);
    assertThat(askedSince(NOW.plusSeconds(1))).isEqualTo(Step.GO_ON);
    assertThat(askedSince(EARLIER)).isEqualTo(Step.GO_ON);
  }

  @Test
  @DisplayName("takes over from a CA whose key is lost by a replacement, however many are trusted")
  void keyIsLost() {
    OwnCa.Stored inUse = new OwnCa.Stored(false, true, false);
    OwnCa withoutKey = with(with(AGING, "stored", inUse), "createdAt", Optional.empty());

    assertThat(with(withoutKey, "trustedCas", 2).decide()).isEqualTo(Step.BEGIN_REPLACEMENT);
    assertThat(inUse.mayReplace(false)).isFalse();
    assertThat(inUse.mayReplace(true)).isTrue();
  }

  @Test
  @DisplayName("replaces the certificates of an unknown CA at once while members serve plain text")
  void leftOver() {
    OwnCa.Stored leftOver = new OwnCa.Stored(false, true, true);

    assertThat(with(SOUND, "stored", leftOver).decide()).isEqualTo(Step.CREATE_FIRST);
    assertThat(leftOver.mayReplace(false)).isTrue();
  }

  private static Step askedSince(Instant since) {
    return with(SOUND, "askedSince", Optional.of(since)).decide();
  }
}
