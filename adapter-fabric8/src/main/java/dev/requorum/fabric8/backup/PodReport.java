package dev.requorum.fabric8.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.net.HostAndPort;
import dev.requorum.fabric8.task.TaskJson;
import dev.requorum.ports.task.TaskPaths;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.Map;

/**
 * Asks the pod of a log or a backup over HTTP how far it is. Those have no rights in Kubernetes.
 */
final class PodReport {
  private static final int LONGEST_ANSWER = 1 << 14;

  private PodReport() {}

  /** The pod must have an address. The limit is for the connection, and for each read. */
  static <T> T of(Pod pod, Class<T> type, Duration limit) throws IOException {
    return of(pod, type, limit, Map.of());
  }

  static <T> T of(Pod pod, Class<T> type, Duration limit, Map<String, String> headers)
      throws IOException {
    URI url =
        URI.create(
            "http://" + HostAndPort.fromParts(pod.getStatus().getPodIP(), TaskPaths.LOG_PORT));
    var request = (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
    headers.forEach(request::setRequestProperty);
    request.setInstanceFollowRedirects(false);
    request.setConnectTimeout((int) limit.toMillis());
    request.setReadTimeout((int) limit.toMillis());
    try (InputStream answer = request.getInputStream()) {
      return TaskJson.read(new String(answer.readNBytes(LONGEST_ANSWER), UTF_8), type);
    }
  }
}
