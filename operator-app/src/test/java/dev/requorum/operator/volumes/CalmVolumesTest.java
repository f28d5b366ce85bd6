package dev.requorum.operator.volumes;

import static dev.requorum.operator.volumes.RestoredCluster.IN_USE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.quorum.Verdict;
import dev.requorum.core.upkeep.CalmVolumes;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Fact;
import dev.requorum.ports.kubernetes.Storage;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.PassedOver;
import dev.requorum.ports.record.Phase;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The claims of a cluster")
class CalmVolumesTest {

  private static final VolumeView BARE = new VolumeView("claim", "demo-0", "volume-0", true, false);

  private final RestoredCluster cluster = new RestoredCluster();

  static Stream<Consumer<RestoredCluster>> notCalm() {
    return Stream.of(
        cluster -> cluster.verdict = Verdict.LOST,
        cluster -> cluster.verdict = Verdict.UNDETERMINED,
        cluster -> cluster.phase = Phase.SCALING_OUT,
        cluster -> cluster.storage = Storage.EPHEMERAL,
        cluster -> cluster.storage = Storage.SHARED_CLAIM,
        cluster -> cluster.told = Optional.of("old"),
        cluster -> cluster.told = Optional.empty());
  }

  @ParameterizedTest
  @MethodSource
  @DisplayName("are left alone unless it is calm, and its members use the recorded directory")
  void notCalm(Consumer<RestoredCluster> change) {
    change.accept(cluster);
    assertThat(CalmVolumes.of(cluster.turn(BARE, Fact.known(List.of())))).isEmpty();
  }

  @Test
  @DisplayName("are marked once with the directory in use, if a member has its data on them")
  void marked() {
    VolumeMarks current = cluster.marks(IN_USE, "i-1/.");
    VolumeMarks stale = cluster.marks(Optional.of("old"), "i-1/.");

    assertThat(due(BARE)).containsExactly(cluster.marks(IN_USE, ""));
    assertThat(due(BARE.marked(stale))).containsExactly(current);
    assertThat(due(BARE.marked(current))).isEmpty();
    assertThat(due(Copy.with(BARE, "uid", "volume-9"))).isEmpty();
    assertThat(due(Copy.with(BARE, "terminating", true))).isEmpty();
  }

  @Test
  @DisplayName("are marked with their cluster, also if members always used the top directory")
  void ofItsCluster() {
    cluster.recorded = Optional.empty();
    cluster.told = Optional.empty();
    VolumeMarks marks = Copy.with(BARE.marks(), "cluster", Optional.of(cluster.uid));

    assertThat(due(BARE)).containsExactly(marks);
    assertThat(due(BARE.marked(marks))).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "of the last incident,             new, i-2/old,             old",
    "of an earlier incident,           new, i-1/.,               .",
    "not acknowledged,                 new, i-3/old,",
    "not recorded,                     new, i-9/old,",
    "one of two is acknowledged,       new, i-1/. i-3/. i-1/old, old",
    "both are acknowledged,            new, i-1/. i-2/. i-1/old, .",
    "in use by the marks of its claim, old, i-1/old,",
  })
  @DisplayName("give up a directory if all incidents that keep it are acknowledged")
  void givenUp(String what, String marked, String kept, String first) {
    var givenUp = calm(BARE.marked(cluster.marks(Optional.of(marked), kept))).givenUp().findFirst();

    assertThat(givenUp.map(one -> one.name().orElse(".")).orElse(null)).as(what).isEqualTo(first);
  }

  @Test
  @DisplayName("keep all data of a member that an unacknowledged recovery passed over")
  void passedOver() {
    cluster.passedOver = List.of(new PassedOver(RestoredCluster.MEMBER, "demo-0", "volume-0", 119));

    assertThat(calm(BARE.marked(cluster.marks(IN_USE, "i-1/old"))).givenUp()).isEmpty();
  }

  private CalmVolumes calm(VolumeView claim) {
    return CalmVolumes.of(cluster.turn(claim, Fact.known(List.of()))).orElseThrow();
  }

  private Stream<VolumeMarks> due(VolumeView claim) {
    return calm(claim).dueMarks(cluster.uid).stream().map(VolumeMark::marks);
  }
}
