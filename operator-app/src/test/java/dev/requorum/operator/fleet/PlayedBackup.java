package dev.requorum.operator.fleet;

import static dev.requorum.resources.world.OperatorWorld.patchStatus;
import static dev.requorum.resources.world.TestCluster.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.requorum.ports.task.TaskPaths;
import dev.requorum.resources.world.TestCluster;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** Plays the pod that makes the backups of a cluster. */
public record PlayedBackup(TestCluster cluster) {

  public static final Duration PROMPTLY = Duration.ofSeconds(15);
  public static final String SPEC =
      "storageSpec: {volumeSizeRequest: 64Mi},"
          + " backup: {every: 30d, destination: {provider: volume, volume: {claimName: b}}}";

  private static final String STORED =
      """
      {"backup":
        {"format": 1, "namespace": "etcd", "cluster": "c-0", "uid": "u", "file": "u/1-%1$d.db.gz",
         "takenAt": "2026-01-01T00:00:00Z", "revision": %1$d, "etcdVersion": "v3.6.16",
         "databaseBytes": 20480, "fileBytes": 512, "sha256": "ab", "hash": 7},
       "notDeleted": ""}
      """;

  /** Waits for a pod with another uid than this one, and returns its uid. */
  public String awaitPod(String before) {
    eventually(PROMPTLY, () -> assertThat(uid()).isNotIn("", before));
    return uid();
  }

  public void awaitNoPod() {
    eventually(PROMPTLY, () -> assertThat(pod().get()).isNull());
  }

  /** Its node cannot start it. */
  public void warn(String why) {
    String event =
        """
        type: Warning, reason: FailedMount, message: '%s', lastTimestamp: '%s',
        involvedObject: {kind: Pod, namespace: %s, name: %s-backup, uid: %s}
        """
            .formatted(why, Instant.now(), cluster.namespace(), cluster.name(), uid());
    cluster.world().add(cluster.namespace(), Event.class, uid(), event);
  }

  public void begin(String... containers) {
    var running = Stream.of(containers).map("{name: %s, state: {running: {}}}"::formatted);
    patchStatus(pod(), "initContainerStatuses: " + running.toList());
  }

  /** Its containers answer with this report until the server is stopped. */
  public HttpServer report(String json) throws IOException {
    String address = PlayedMembers.address(0, 0);
    HttpServer server = HttpServer.create(new InetSocketAddress(address, TaskPaths.LOG_PORT), 0);
    server.createContext(
        "/",
        request -> {
          try (request) {
            request.sendResponseHeaders(200, 0);
            request.getResponseBody().write(json.getBytes(UTF_8));
          }
        });
    server.start();
    patchStatus(pod(), "podIP: %1$s, podIPs: [{ip: %1$s}]".formatted(address));
    return server;
  }

  public void succeed(long revision) {
    end("Succeeded", 0, STORED.formatted(revision));
  }

  public void fail(String why) {
    end("Failed", 1, why);
  }

  public void delete() {
    pod().withGracePeriod(0).delete();
  }

  private void end(String phase, int exitCode, String message) {
    String status =
        """
        phase: %s, initContainerStatuses: [],
        containerStatuses: [{name: make-backup, state: {terminated: {exitCode: %d, message: '%s'}}}]
        """;
    patchStatus(pod(), status.formatted(phase, exitCode, message));
  }

  private String uid() {
    return Optional.ofNullable(pod().get()).map(found -> found.getMetadata().getUid()).orElse("");
  }

  private Resource<Pod> pod() {
    return cluster.object(Pod.class, "-backup");
  }
}
