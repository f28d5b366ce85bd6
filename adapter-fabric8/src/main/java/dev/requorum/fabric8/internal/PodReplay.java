package dev.requorum.fabric8.internal;

import com.google.common.primitives.Longs;
import com.google.common.util.concurrent.Futures;
import dev.requorum.fabric8.objects.ApiServer;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the API server what has happened to pods between two resource versions. It watches each pod
 * from the first version. A watch leaves out no event, so a pod has not changed if its watch gets
 * past the second version without one.
 */
public record PodReplay(ApiServer api, String namespace) {

  private static final Logger LOG = LoggerFactory.getLogger(PodReplay.class);

  /** The API server says how far a watch has come about two seconds before the watch ends. */
  private static final long WATCH_SECONDS = 3;

  /** The client repeats a watch that has ended. */
  private static final Duration LIMIT = Duration.ofSeconds(10);

  /** Leaves out each pod of which it is not known within the limit. */
  public Set<String> unchanged(Set<String> pods, String from, String to) {
    if (from.equals(to)) {
      return pods;
    }
    if (!isAtOrAfter(to, from)) {
      return Set.of();
    }
    Map<String, Replay> replays = new HashMap<>();
    List<Watch> watches = new ArrayList<>();
    try {
      for (String pod : pods) {
        Replay replay = new Replay(to, new CompletableFuture<>());
        replay.unchanged.completeOnTimeout(false, LIMIT.toSeconds(), TimeUnit.SECONDS);
        replays.put(pod, replay);
        watches.add(
            api.client().pods().inNamespace(namespace).withName(pod).watch(since(from), replay));
      }
      return replays.entrySet().stream()
          .filter(one -> Futures.getUnchecked(one.getValue().unchanged))
          .map(Map.Entry::getKey)
          .collect(Collectors.toUnmodifiableSet());
    } catch (KubernetesClientException e) {
      LOG.warn("Cannot watch the pods {} in {}: {}", pods, namespace, e.getMessage());
      return Set.of();
    } finally {
      watches.forEach(Watch::close);
    }
  }

  private static ListOptions since(String version) {
    return new ListOptionsBuilder()
        .withResourceVersion(version)
        .withAllowWatchBookmarks(true)
        .withTimeoutSeconds(WATCH_SECONDS)
        .build();
  }

  /** False if a version is not a number. */
  private static boolean isAtOrAfter(String version, String other) {
    Long first = Longs.tryParse(version);
    Long second = Longs.tryParse(other);
    return first != null && second != null && first >= second;
  }

  /** The watch of one pod. The first answer counts. */
  private record Replay(String to, CompletableFuture<Boolean> unchanged) implements Watcher<Pod> {

    @Override
    public void eventReceived(Action action, Pod pod) {
      if (action != Action.BOOKMARK) {
        unchanged.complete(false);
      } else if (isAtOrAfter(pod.getMetadata().getResourceVersion(), to)) {
        unchanged.complete(true);
      }
    }

    /** For example, the API server no longer has the first version. */
    @Override
    public void onClose(WatcherException cause) {
      unchanged.complete(false);
    }
  }
}
