package dev.requorum.e2e.stage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Iterables;
import dev.requorum.core.Action;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.install.Terminal;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.controlplane.Binaries;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Records each version of the resources of one kind in a namespace, and has them judged as Helm,
 * Flux and Argo CD would. A verdict is the word of kstatus and that of the script in {@code
 * docs/gitops.md}, such as {@code Current Healthy}.
 */
public final class GitOps implements Closeable {
  public static final String HEALTHY = "Current Healthy";
  public static final String PROGRESSING = "InProgress Progressing";
  public static final String DEGRADED = "InProgress Degraded";

  private final String kind;
  private final BlockingQueue<GenericKubernetesResource> unjudged = new LinkedBlockingQueue<>();
  private final Watch watch;
  private GenericKubernetesResource lastJudged;

  public GitOps(KubernetesClient client, String kind) {
    this.kind = kind;
    watch =
        client
            .genericKubernetesResources(EtcdCluster.GROUP + "/v1alpha1", kind)
            .watch(
                new Watcher<>() {
                  @Override
                  public void eventReceived(Action action, GenericKubernetesResource version) {
                    unjudged.add(version);
                  }

                  @Override
                  public void onClose(WatcherException cause) {
                    System.out.println("the watch of " + kind + " has ended: " + cause);
                  }
                });
  }

  /** Skips the test if the program that judges is missing. */
  public static void require() {
    assumeTrue(
        Binaries.find("health").isPresent(),
        "$REQUORUM_BIN lacks it: e2e/binaries/ensure.sh health");
  }

  /**
   * Waits for the next version that has this verdict and at least this generation, and returns the
   * verdicts from that generation up to it, without repetitions in a row.
   */
  public List<String> until(String last, long generation) {
    List<String> verdicts = new ArrayList<>();
    Await.until(
        "%s is %s".formatted(kind, last),
        TestCluster.LIMIT,
        () -> {
          for (var version = unjudged.poll(); version != null; version = unjudged.poll()) {
            String verdict =
                version.getMetadata().getGeneration() < generation ? "" : judge(version);
            if (!verdict.isEmpty() && !verdict.equals(Iterables.getLast(verdicts, ""))) {
              verdicts.add(verdict);
            }
            if (verdict.equals(last)) {
              return true;
            }
          }
          return false;
        },
        () -> verdicts);
    return verdicts;
  }

  public GenericKubernetesResource lastJudged() {
    return lastJudged;
  }

  private String judge(GenericKubernetesResource version) {
    lastJudged = version;
    try {
      JsonNode settings =
          Serialization.unmarshal(
              Terminal.shown("gitops.md", "resource.customizations"), JsonNode.class);
      String script =
          settings
              .get("data")
              .get("resource.customizations.health.operator.etcd.io_" + kind)
              .asText();
      Process health =
          new ProcessBuilder(Binaries.path("health").toString(), script)
              .redirectErrorStream(true)
              .start();
      try (OutputStream input = health.getOutputStream()) {
        input.write(Serialization.asJson(version).getBytes(UTF_8));
      }
      String verdict = new String(health.getInputStream().readAllBytes(), UTF_8).strip();
      assertThat(health.onExit().join().exitValue()).as(verdict).isZero();
      return verdict;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    watch.close();
  }
}
