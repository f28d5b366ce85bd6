package dev.requorum.resources.objects;

import dev.requorum.ports.task.ClaimRoom;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.PodSpec;

/** The operator's own image, which prepares the claims of a new cluster. */
public record OperatorImage(String name, Fetching firstData) {

  /** Adds to a restore pod what fetches the data in {@code spec.bootstrap}. */
  public interface Fetching {
    PodSpec addTo(PodSpec restore, EtcdCluster cluster, ClaimRoom room);
  }
}
