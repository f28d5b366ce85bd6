package dev.requorum.e2e.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import dev.requorum.e2e.fixture.AdmissionPolicy;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.stage.Scenario;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Scenario.ASSURANCE)
@DisplayName("The last copy of the data stays")
class LastCopyTest extends Scenario {

  @Test
  @DisplayName(
      "if the claim of the only member is deleted: the member moves, and its volume is kept")
  void claimDeleted() {
    start("size: 1");
    Map<String, String> keys = member(0).writeSixKeys();
    String claim = member(0).claimUid();
    var volume = member(0).volume();

    member(0).claim().delete();

    assertThat(cluster.awaitEvents("ClaimDeleted").get(0).getMessage()).contains("is kept");
    cluster.await("it has a new claim", () -> !member(0).claimUid().equals(claim));
    cluster.await("it is alone again", () -> member(0).voters().equals(List.of("demo-0")));
    cluster.awaitHealthy();
    assertThat(member(0).has(keys)).isTrue();
    assertThat(volume.require().getSpec().getPersistentVolumeReclaimPolicy()).isEqualTo("Retain");
    assertThat(cluster.attempts()).isZero();
  }

  @Test
  @DisplayName(
      "if the survivor's pod names its own data directory, and the operator warns of that beforehand")
  void ownDirectory() {
    start();
    List<String> pods = cluster.each(TestMember::podUid);
    cluster
        .statefulSet()
        .patch(
            PatchContext.of(PatchType.JSON),
            """
            [{"op": "add", "path": "/spec/template/spec/containers/0/env/-",
              "value": {"name": "ETCD_DATA_DIR", "value": "/var/lib/etcd"}}]
            """);
    assertThat(cluster.awaitEvents("RecoveryAtRisk").get(0).getMessage()).contains("ETCD_DATA_DIR");
    cluster.await(
        "all restart", () -> cluster.each(TestMember::podUid).stream().noneMatch(pods::contains));
    cluster.awaitHealthy();
    Map<String, String> keys = member(0).writeSixKeys();

    assertSurvivorIsNotStopped(keys);
  }

  @Test
  @DisplayName(
      "if the survivor's claim has none of its files, although its pod shows nothing of that")
  void filesElsewhere() throws IOException {
    // A compaction or a new file of the WAL would notice that the directory is gone.
    startUnused();
    Map<String, String> keys = member(0).writeSixKeys();

    MoreFiles.deleteRecursively(member(0).files());

    assertSurvivorIsNotStopped(keys);
  }

  private void assertSurvivorIsNotStopped(Map<String, String> keys) {
    String survivor = member(0).podUid();
    keepDeleting(List.of(1, 2));

    cluster.await("it is blocked", () -> cluster.blocked().equals("StorageNotRecoverable"));

    assertNoRebuildFor(LONG_ENOUGH);
    assertThat(cluster.attempts()).isZero();
    assertThat(member(0).podUid()).isEqualTo(survivor);
    assertThat(member(0).has(keys)).isTrue();
  }

  @Test
  @DisplayName("if two members get no pods for longer than the grace period: they come back")
  void podsRefused() {
    start();
    Map<String, String> keys = member(0).writeSixKeys();
    AdmissionPolicy policy = new AdmissionPolicy(site, namespace, namespace + "-no-pods");
    afterTest(policy::remove);
    policy.install("CREATE", "pods", "false");
    cluster.await("pods are refused", this::arePodsRefused);
    cluster.members(List.of(1, 2)).forEach(member -> member.pod().delete());
    cluster.await("it waits for pods", () -> cluster.blocked().equals("PodsMissing"));
    cluster.await(
        "the StatefulSet is made to try again",
        () ->
            cluster
                .statefulSet()
                .require()
                .getMetadata()
                .getAnnotations()
                .containsKey("operator.etcd.io/pods-retried-at"));

    policy.remove();

    cluster.awaitHealthy();
    assertThat(cluster.attempts()).isZero();
    assertThat(member(2).has(keys)).isTrue();
  }

  private boolean arePodsRefused() {
    String pod =
        "{\"apiVersion\": \"v1\", \"kind\": \"Pod\", \"metadata\": {\"name\": \"any\"}, \"spec\": {\"containers\": [{\"name\": \"any\", \"image\": \"any\"}]}}";
    try {
      client.resource(pod).dryRun().create();
      return false;
    } catch (KubernetesClientException refused) {
      return refused.getMessage().contains("no-pods");
    }
  }
}
