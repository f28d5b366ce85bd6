package dev.requorum.core.engine;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.record.Uptime;
import java.util.Optional;

/**
 * Remembers the version of the pods at the last look that an incident has recorded. After a long
 * gap, the engine asks Kubernetes what has happened to the pods since. A bookmark is needed only by
 * the process that has kept it, and may be forgotten at any time.
 */
public interface PodBookmarks {

  /** The version of the pods that was seen by the look which ended at that uptime. */
  record Bookmark(Uptime look, String podsVersion) {}

  /** The bookmark that was kept last for the cluster. */
  Optional<Bookmark> find(ClusterRef cluster);

  void keep(ClusterRef cluster, Bookmark bookmark);
}
