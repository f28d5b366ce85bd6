package dev.requorum.core.engine;

import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.record.Uptime;
import java.util.Optional;

/**
 * Remembers the version of a cluster's pods at the last recorded look of an incident. After a long
 * gap, the engine asks Kubernetes what has happened to the pods since that version. Only this
 * process needs a bookmark, and it is safe to forget one.
 */
public interface PodBookmarks {

  /** A look, named by the uptime at its end, and the version of the pods that it read. */
  record Bookmark(Uptime look, String podsVersion) {}

  /** The bookmark that was kept last for the cluster. */
  Optional<Bookmark> find(ClusterRef cluster);

  void keep(ClusterRef cluster, Bookmark bookmark);
}
