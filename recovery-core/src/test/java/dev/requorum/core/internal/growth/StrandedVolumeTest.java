package dev.requorum.core.internal.growth;

import static dev.requorum.core.model.Look.healthy;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.requorum.core.Action;
import dev.requorum.core.internal.NextStep;
import dev.requorum.core.model.Look;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.PersistentVolumeView;
import dev.requorum.ports.kubernetes.PersistentVolumeView.Reach;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Missing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("A volume that no node can mount")
class StrandedVolumeTest {

  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final Action.ReplaceVolume ITS_VOLUME =
      new Action.ReplaceVolume("demo-1", "claim-1");

  static Stream<Arguments> stranded() {
    return Stream.of(
        arguments(Missing.GONE, healthy(3).stranded(1)),
        arguments(Missing.DOWN, healthy(3).inEmptyZone(1)),
        arguments(Missing.DOWN, healthy(3).down(1).reach(1, Fact.known(Reach.NOT_FOUND))));
  }

  @ParameterizedTest(name = "so that the member is {0}")
  @MethodSource("stranded")
  @DisplayName("is waited for with its voter until the grace period is over, and replaced then,")
  void voter(Missing missing, Look look) {
    assertThat(look.assess().missing(missing)).hasSize(1);

    NextStep wait = look.growth(strandedSince(look, Look.AT.minus(PATIENCE).plusSeconds(1)));
    assertThat(wait.action()).isEqualTo(Action.none());
    assertThat(wait.reason()).isEqualTo(Reason.MEMBER_UNHEALTHY);
    assertThat(wait.message())
        .endsWith("It is replaced at 2026-01-31T12:00:01Z unless its volume comes back");

    NextStep replaced = look.growth(strandedSince(look, Look.AT.minus(PATIENCE)));
    assertThat(replaced.action()).isEqualTo(new Action.Remove(Look.id(1), Optional.of(ITS_VOLUME)));
    assertThat(replaced.reason()).isEqualTo(Reason.MEMBER_REPLACED);
    assertThat(replaced.message()).contains("volume pv-1, which is kept");
  }

  @Test
  @DisplayName("is waited for where it was not recorded yet since when it is so")
  void notRecordedYet() {
    Look look = healthy(3).stranded(1);
    assertThat(look.growth(look.lastKnown()).reason()).isEqualTo(Reason.MEMBER_UNHEALTHY);
  }

  @Test
  @DisplayName("is replaced with its voter though nobody knows which volume that had")
  void unknownBefore() {
    Look look = healthy(3).stranded(1);
    LastKnown known = strandedSince(look, Look.AT.minus(PATIENCE));
    LastKnown withoutVolumes =
        known.withMembers(
            known.members().stream().map(m -> with(m, "volumeUid", Optional.empty())).toList());
    assertThat(look.growth(withoutVolumes).action())
        .isEqualTo(new Action.Remove(Look.id(1), Optional.of(ITS_VOLUME)));
  }

  @Test
  @DisplayName("is not waited for where it is not the one that held the voter's data")
  void anotherClaim() {
    Look look = healthy(3).volume(1, "new").stranded(1);
    assertThat(look.growth(strandedSince(look, Look.AT)).reason())
        .isEqualTo(Reason.MEMBER_REPLACED);
  }

  @Test
  @DisplayName(
      "is replaced at once with its learner, which has nothing that others lack; a learner that"
          + " never started stays")
  void learner() {
    Look look = healthy(3).notAMember(1).member(1, true).stranded(1);
    assertThat(look.growth(look.knownNow()).action())
        .isEqualTo(new Action.Remove(Look.id(1), Optional.of(ITS_VOLUME)));

    Look neverStarted = healthy(3).newLearner(1).stranded(1);
    assertThat(neverStarted.growth(neverStarted.lastKnown()).action()).isEqualTo(ITS_VOLUME);
  }

  @Test
  @DisplayName("is replaced before a member is added on it, whatever a former member left there")
  void formerMembers() {
    VolumeMarks evidence =
        new VolumeMarks(
            Optional.empty(),
            Optional.of(Look.id(1)),
            List.of(new VolumeMarks.KeptDirectory("i-1", Optional.empty())));
    Look inTheMiddle = healthy(3).notAMember(1).stranded(1).volume(1, v -> v.marked(evidence));
    Look atTheEdge = healthy(3).notAMember(2).stranded(2).window(0, 2);

    for (Look look : List.of(inTheMiddle, atTheEdge)) {
      NextStep step = look.growth(look.lastKnown());
      assertThat(step.action()).isInstanceOf(Action.ReplaceVolume.class);
      assertThat(step.reason()).isEqualTo(Reason.REPLACING_VOLUME);
      assertThat(step.message()).endsWith("which is kept");
    }
  }

  @Test
  @DisplayName("is not said to be kept if it was deleted")
  void deleted() {
    PersistentVolumeView deleted =
        new PersistentVolumeView("pv-1", Fact.known(Reach.GONE), Optional.empty(), true);
    Look look = healthy(3).stranded(1).volume(1, volume -> volume.boundTo(deleted));
    assertThat(look.growth(look.lastKnown()).message())
        .startsWith("Waiting for member demo-1: its volume pv-1 was deleted");
    assertThat(look.growth(strandedSince(look, Look.AT.minus(PATIENCE))).message())
        .endsWith("its volume pv-1 was deleted");
  }

  private static LastKnown strandedSince(Look look, Instant since) {
    LastKnown known = look.lastKnown();
    return known.withMembers(
        known.members().stream()
            .map(member -> with(member, "strandedSince", Optional.of(since)))
            .toList());
  }
}
