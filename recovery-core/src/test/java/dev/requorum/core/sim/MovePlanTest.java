package dev.requorum.core.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.requorum.core.move.AllowedHosts;
import dev.requorum.core.release.EtcdRelease;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.move.SourceObjects;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("M01")
@DisplayName("The plan of a move")
class MovePlanTest {
  private final MoveStory story = new MoveStory(3, 3, true);

  static Stream<Arguments> obstacles() {
    return Stream.of(
        row("upgrade after the move", members("version", new EtcdRelease(3, 7, 0, ""))),
        row("a later patch", members("version", new EtcdRelease(3, 6, 15, ""))),
        row("Raise spec.storageSpec", members("volume", 1L)),
        row("spec.networkPolicy", members("isolated", true)),
        row("would lock its clients out", members("authentication", true)),
        row(
            "names the user requorum",
            members("certificateUser", Optional.of("requorum"))
                .andThen(it -> it.answers.authentication = true)),
        row("Add auth: {}", it -> it.answers.authentication = true),
        row(
            "Set spec.version to v3.6.10",
            members("authentication", true)
                .andThen(it -> it.answers.authentication = true)
                .andThen(it -> it.world.etcd.reportedRelease = Optional.of("3.6.10"))),
        row("the password of root", it -> it.world.etcd.denies = true),
        row("--quota-backend-bytes=4294967296", it -> it.answers.quota = 4L << 30),
        row("spec.size of 3", it -> it.cluster = Copy.with(it.cluster, "size", 1)),
        row(
            "another name",
            it -> it.cluster = Copy.with(it.cluster, "cluster", new ClusterRef("etcd", "old"))),
        row(
            "/requorum/move-to/other/demo",
            it -> it.cluster = Copy.with(it.cluster, "cluster", new ClusterRef("other", "demo"))),
        row("Add spec.tls after", it -> it.cluster = it.cluster.with(ClusterGoal.Scheme.HTTPS)),
        row(
            "alarm NOSPACE",
            it -> it.world.etcd.alarms.add(new Alarm(new MemberId(1), Alarm.Kind.NOSPACE))),
        row("old-0 does not answer", MoveFault.FIRST_OLD_DOWN::strike),
        row("The source does not answer", MoveFault.ALL_OLD_DOWN::strike),
        row(
            "old-0 is not connected to old-1",
            it -> it.world.net.cut(OldCluster.FIRST_MACHINE, OldCluster.FIRST_MACHINE + 1)),
        row("may not connect to http://old-0.", it -> it.hosts = new AllowedHosts(Set.of("10.*"))),
        row("disasterRecovery", it -> it.old.traits.add(SourceObjects.Trait.DISASTER_RECOVERY)),
        row("would delete its claims", it -> it.old.traits.add(SourceObjects.Trait.DELETES_CLAIMS)),
        row("Pause it", it -> it.old.traits.add(SourceObjects.Trait.OPERATED)),
        row("cannot be read", it -> it.old.readable = false));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("obstacles")
  @DisplayName("names what would go wrong, and no earlier approval counts")
  void refuses(String words, Consumer<MoveStory> change) {
    approveAnd(change);
    assertThat(story.last.reason()).isEqualTo(Reason.MOVE_REFUSED);
    assertThat(story.last.message()).contains(words);
  }

  static Stream<Arguments> warnings() {
    return Stream.of(
        row("v2 API", it -> it.answers.v2Keys = true),
        row(
            "tokens",
            members("authentication", true).andThen(it -> it.answers.authentication = true)),
        row("each helm upgrade", it -> it.old.traits.add(SourceObjects.Trait.BITNAMI)),
        row("preStop", it -> it.old.traits.add(SourceObjects.Trait.STOP_HOOK)),
        row("size 5", it -> it.cluster = Copy.with(it.cluster, "size", 5)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("warnings")
  @DisplayName("needs another approval if it has something else to say")
  void warns(String words, Consumer<MoveStory> change) {
    approveAnd(change);
    assertThat(story.last.reason()).isEqualTo(Reason.MOVE_PLANNED);
    assertThat(story.last.plan()).anyMatch(line -> line.contains(words));
  }

  @ParameterizedTest
  @CsvSource({"3+0", "3+1", "2+2", "1+3"})
  @DisplayName("lets no member join or stop after the data of one has begun to differ")
  void differentData(String voters) {
    story.followUntil(() -> story.voters().equals(voters));
    story.old.pods.get(0).claim.data(Optional.empty()).orElseThrow().corrupt = true;

    story.followUntil(() -> story.last.reason() == Reason.MOVE_REFUSED);

    assertThat(story.last.message()).contains("Not all members have the same data: see old-0");
    assertThat(story.last.commands()).isEmpty();
    assertThat(story.voters()).isEqualTo(voters);
  }

  @Test
  @DisplayName("asks no host that is not allowed")
  void turnedOff() {
    story.hosts = new AllowedHosts(Set.of());
    story.turn();
    assertThat(story.last.message()).contains("JOIN_HOSTS");
    assertThat(story.world.report.times("calls of SourceEtcd")).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "*.{namespace}.svc, old.etcd.svc, true",
    "*.{namespace}.svc, old.other.svc, false",
    "*.etcd.svc, old.etcd.svc.example, false",
    "192.0.2.*, 192.0.2.7, true",
    "192.0.2.*, 192.0.2.example, false"
  })
  @DisplayName("compares a whole host with a pattern")
  void patterns(String pattern, String host, boolean allowed) {
    assertThat(
            new AllowedHosts(Set.of(pattern))
                .allow(URI.create("http://" + host + ":2379"), World.CLUSTER))
        .isEqualTo(allowed);
  }

  private void approveAnd(Consumer<MoveStory> change) {
    story.turn();
    story.owner.follow(story.last);
    change.accept(story);
    story.world.pass(Duration.ofSeconds(3));
    story.turn();
    assertThat(story.moves.stored).isEmpty();
    assertThat(story.world.report.wrongs).isEmpty();
  }

  private static Consumer<MoveStory> members(String field, Object value) {
    return it -> it.members = Copy.with(it.members, field, value);
  }

  private static Arguments row(String words, Consumer<MoveStory> change) {
    return arguments(words, change);
  }
}
