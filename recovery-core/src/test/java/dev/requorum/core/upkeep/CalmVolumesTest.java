package dev.requorum.core.upkeep;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.engine.Turn;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.kubernetes.VolumeMark;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.kubernetes.VolumeMarks.KeptDirectory;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The claims of a cluster that was rebuilt into the directory new")
class CalmVolumesTest {

  private static final Optional<String> IN_USE = Optional.of("new");
  private static final Optional<String> OLD = Optional.of("old");
  private static final Optional<String> TOP = Optional.empty();
  private static final Optional<String> UID = Optional.of("cluster-uid");
  private static final String ACKNOWLEDGED = "i-1";
  private static final String OPEN = "i-2";

  private final Look look =
      Look.of("1 voter; members use: new; directory on record: new; acknowledged: " + ACKNOWLEDGED);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "no leader; 0 unreachable",
        "never healthy; size 3",
        "data in the pods",
        "one claim for all",
        "members use: old",
        "VOLUMES hidden"
      })
  @DisplayName("are left alone unless it is calm, and its members use the recorded directory")
  void notCalm(String trouble) {
    assertThat(CalmVolumes.of(look.but(trouble).turn())).isEmpty();
  }

  @Test
  @DisplayName("are left alone during an incident")
  void incident() {
    Look growing = look.but("size 3");

    assertThat(CalmVolumes.of(growing.turn(Recorded.in(growing, Phase.SCALING_OUT, 0)))).isEmpty();
  }

  @Test
  @DisplayName("are marked once with their cluster and the directory in use")
  void marked() {
    VolumeMarks wanted = marks(IN_USE, new KeptDirectory(OPEN, TOP));

    assertThat(due(with(wanted, "directory", OLD))).containsExactly(wanted);
    assertThat(due(with(wanted, "cluster", Optional.empty()))).containsExactly(wanted);
    assertThat(due(with(with(wanted, "directory", OLD), "member", Optional.empty())))
        .containsExactly(wanted);
    assertThat(due(wanted)).isEmpty();
  }

  @Test
  @DisplayName("get no owner while their marks cannot be read")
  void unreadable() {
    VolumeMarks unreadable = marks(IN_USE, new KeptDirectory(VolumeMarks.UNREADABLE, TOP));

    assertThat(due(with(unreadable, "cluster", Optional.empty()))).isEmpty();
  }

  @Test
  @DisplayName("are not marked if they do not have the data of their member, or are being deleted")
  void withoutData() {
    CalmVolumes calm = calm(VolumeMarks.none());
    VolumeView claim = calm.volumes().get(0);

    for (VolumeView other :
        List.of(
            with(with(claim, "uid", "another"), "persistentVolume", Optional.empty()),
            with(claim, "member", "demo-9"),
            with(claim, "terminating", true))) {
      assertThat(new CalmVolumes(calm.turn(), List.of(other), IN_USE).dueMarks("cluster-uid"))
          .isEmpty();
    }
  }

  @Test
  @DisplayName("give up a directory when all incidents that keep it are acknowledged")
  void givenUp() {
    assertThat(
            givenUp(
                marks(
                    IN_USE,
                    new KeptDirectory(ACKNOWLEDGED, OLD),
                    new KeptDirectory(ACKNOWLEDGED, TOP))))
        .containsExactly(
            "directory old on claim etcd-data-demo-0", "the former data on claim etcd-data-demo-0");
    assertThat(
            givenUp(
                marks(IN_USE, new KeptDirectory(ACKNOWLEDGED, OLD), new KeptDirectory(OPEN, OLD))))
        .isEmpty();
  }

  @Test
  @DisplayName("keep a directory that only their own marks name as in use")
  void inUseByItsMarks() {
    assertThat(givenUp(marks(OLD, new KeptDirectory(ACKNOWLEDGED, OLD)))).isEmpty();
    assertThat(givenUp(marks(IN_USE, new KeptDirectory(ACKNOWLEDGED, IN_USE))))
        .as("the caller only forgets it")
        .hasSize(1);
    assertThat(givenUp(marks(TOP, new KeptDirectory(ACKNOWLEDGED, TOP)))).hasSize(1);
  }

  @Test
  @DisplayName("forget one directory at a time, and tell which one the members use")
  void forgotten() {
    KeptDirectory old = new KeptDirectory(ACKNOWLEDGED, OLD);
    KeptDirectory used = new KeptDirectory(ACKNOWLEDGED, IN_USE);
    CalmVolumes calm = calm(marks(IN_USE, old, used));

    assertThat(calm.givenUp().map(calm::isInUse)).containsExactly(false, true);
    assertThat(calm.givenUp().map(former -> former.forgotten().marks()))
        .containsExactly(marks(IN_USE, used), marks(IN_USE, old));
  }

  @Test
  @DisplayName("keep all data of a member that an unacknowledged recovery passed over")
  void passedOver() {
    CalmVolumes calm = calm(marks(IN_USE, new KeptDirectory(ACKNOWLEDGED, OLD)));
    Incident passing = with(Recorded.passingOver(calm.volumes().get(0).uid()), "id", OPEN);
    RecoveryRecord record = with(calm.turn().record(), "history", List.of(passing));
    Turn turn = with(calm.turn(), "decision", with(calm.turn().decision(), "next", record));

    assertThat(CalmVolumes.of(turn).orElseThrow().givenUp()).isEmpty();
  }

  private static VolumeMarks marks(Optional<String> directory, KeptDirectory... kept) {
    return new VolumeMarks(directory, Optional.of(Look.id(0)), List.of(kept), UID);
  }

  private CalmVolumes calm(VolumeMarks marks) {
    return CalmVolumes.of(look.volume(0, "marks", marks).turn()).orElseThrow();
  }

  private Stream<VolumeMarks> due(VolumeMarks marks) {
    return calm(marks).dueMarks("cluster-uid").stream().map(VolumeMark::marks);
  }

  private Stream<String> givenUp(VolumeMarks marks) {
    return calm(marks).givenUp().map(Object::toString);
  }
}
