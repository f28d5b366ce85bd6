package dev.requorum.e2e.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.stage.Scenario;
import dev.requorum.e2e.world.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Scenario.ASSURANCE)
@DisplayName("An EtcdCluster that is created")
class FormerVolumesTest extends Scenario {
  @Test
  @Tag("S18")
  @DisplayName("again over its volumes has its data, and a member without a volume gets a new id")
  void overItsOwn() {
    start();
    Baseline before = Baseline.of(cluster, 0);
    List<String> ids = cluster.each(member -> member.status().memberId());
    deleteAllButTheVolumes();
    member(1).claim().delete();

    start();

    before.assertNothingLost();
    assertThat(cluster.each(member -> ids.indexOf(member.status().memberId())))
        .containsExactly(0, -1, 2);
    assertThat(member(1).voters()).hasSize(3);
  }

  @Test
  @DisplayName(
      "over copies of another one's volumes starts only on request, as a cluster of its own")
  void overCopies() throws IOException {
    TestCluster original = new TestCluster(site, site.createNamespace("original"), "demo");
    afterTest(() -> site.deleteNamespace("original"));
    afterTest(site.operator("original")::close);
    // Not lived in: its files are copied while it runs, and those of the other one are replaced.
    original.start();
    var keys = original.member(0).writeSixKeys();
    var before = original.member(0).status();
    startUnused(PLAIN_TEXT);
    deleteAllButTheVolumes();
    for (var source : original.members()) {
      var copy = member(source.ordinal()).disk();
      MoreFiles.deleteDirectoryContents(copy);
      Command.run("cp", "-a", source.disk() + "/.", copy.toString());
    }

    cluster.create();
    assertThat(cluster.awaitMessage("Progressing", "cluster original/demo,").getReason())
        .isEqualTo("CopiedVolumes");
    assertThat(client.pods().list().getItems())
        .isNotEmpty()
        .allMatch(pod -> pod.getMetadata().getName().endsWith("-check-data"));
    original.member(0).put("after", "1");
    assertThat(original.member(0).status().leaderId()).isEqualTo(before.leaderId());

    cluster.change("bootstrap: {volumes: {}}");
    cluster.awaitHealthy();
    member(0).put("six/only", "here");
    assertThat(member(2).has(keys)).isTrue();
    assertThat(member(0).status().clusterId()).isNotEqualTo(before.clusterId());
    assertThat(original.member(0).read("six/")).isEqualTo(keys);
    assertThat(original.member(0).voters()).hasSize(3);
  }

  @Test
  @DisplayName("over copies of three moments is rebuilt from the latest, and says so")
  void differentMoments(@TempDir Path copies) throws IOException {
    startUnused(PLAIN_TEXT); // An application would not get over writes that are taken back.
    for (TestMember one : cluster.members()) {
      member(0).put("moment/" + one.ordinal(), "1");
      one.put("later/" + one.ordinal(), "1");
      copy(one, copies);
    }
    deleteAllButTheVolumes();
    for (TestMember one : cluster.members(List.of(0, 1, 2))) {
      putBack(one, copies);
    }

    cluster.create(PLAIN_TEXT);

    cluster.awaitCompleted();
    assertThat(cluster.recovery().plan.survivor.name).isEqualTo("demo-2");
    assertThat(cluster.status().explanation.text).contains("different moments");
    assertThat(cluster.each(one -> one.read("moment/").size())).containsOnly(3);
  }

  @Test
  @DisplayName("replaces a follower whose volume goes back in time, even if no revision shows that")
  void wentBack(@TempDir Path copies) throws IOException {
    startUnused(PLAIN_TEXT); // An application would raise the revision.
    var keys = member(0).writeSixKeys();
    TestMember follower = member(0).status().leads() ? member(1) : member(0);
    String id = follower.status().memberId();
    copy(follower, copies);
    follower.etcdctl("lease", "grant", "600");
    follower.local().hold();
    follower.local().kill();
    putBack(follower, copies);
    follower.local().release();

    follower.awaitReplaced(id);

    assertThat(follower.has(keys)).isTrue();
    assertThat(cluster.recovery().replacements.get(0).message).contains("gone back in time");
  }

  @Test
  @DisplayName("over its volumes in another order names that, and starts when they are right")
  void inAnotherOrder(@TempDir Path aside) throws IOException {
    startUnused(PLAIN_TEXT); // An application would be lost with it.
    var keys = member(0).writeSixKeys();
    deleteAllButTheVolumes();
    swapVolumes(aside);

    cluster.create(PLAIN_TEXT);
    assertThat(
            cluster
                .awaitMessage("Progressing", "etcd-data-demo-0 has data in directory demo-1")
                .getReason())
        .isEqualTo("FormerDataUnusable");
    swapVolumes(aside);
    // A claim that is bound anew loses its pod, too.
    Stream.of("demo-0-check-data", "demo-1-check-data")
        .forEach(pod -> client.pods().withName(pod).delete());
    cluster.awaitHealthy();

    assertThat(cluster.each(one -> one.has(keys))).containsOnly(true);
    assertThat(cluster.attempts()).isZero();
  }

  private void swapVolumes(Path aside) {
    String first = member(0).disk().toString();
    String second = member(1).disk().toString();
    Command.run(
        "sh", "-ec", "mv $1/* $3; mv $2/* $1; mv $3/* $2", "sh", first, second, aside.toString());
  }

  private static void copy(TestMember member, Path copies) {
    member.local().pause();
    Command.run("cp", "-a", member.disk().resolve(member.name()).toString(), copies.toString());
    member.local().resume();
  }

  private static void putBack(TestMember member, Path copies) throws IOException {
    MoreFiles.deleteDirectoryContents(member.disk().resolve(member.name()));
    Command.run("cp", "-a", copies.resolve(member.name()).toString(), member.disk().toString());
  }

  private void deleteAllButTheVolumes() {
    cluster.delete();
    cluster.await(
        "it is gone",
        () ->
            client.pods().list().getItems().isEmpty()
                && cluster.statefulSet().get() == null
                && cluster.state().get() == null);
  }
}
