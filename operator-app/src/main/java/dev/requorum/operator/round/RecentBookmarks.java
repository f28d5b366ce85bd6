package dev.requorum.operator.round;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.requorum.core.engine.PodBookmarks;
import dev.requorum.ports.ClusterRef;
import java.time.Duration;
import java.util.Optional;

/** Keeps bookmarks for as long as Kubernetes usually keeps the history of pods. */
final class RecentBookmarks implements PodBookmarks {

  private final Cache<ClusterRef, Bookmark> bookmarks =
      CacheBuilder.newBuilder().expireAfterWrite(Duration.ofMinutes(5)).build();

  @Override
  public Optional<Bookmark> find(ClusterRef cluster) {
    return Optional.ofNullable(bookmarks.getIfPresent(cluster));
  }

  @Override
  public void keep(ClusterRef cluster, Bookmark bookmark) {
    bookmarks.put(cluster, bookmark);
  }
}
