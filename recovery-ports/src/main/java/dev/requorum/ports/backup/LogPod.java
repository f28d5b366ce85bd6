package dev.requorum.ports.backup;

import dev.requorum.ports.Additions;
import dev.requorum.ports.Fact;
import java.net.URI;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;

/**
 * The pod that stores the log of a cluster.
 *
 * @param timeline of its order
 * @param members the names of those in its order
 * @param outdated whether it would be made with other settings or certificates now
 * @param progress what it says; unknown, with the cause, if it does not answer
 */
public record LogPod(
    String uid,
    Instant createdAt,
    String timeline,
    Set<String> members,
    boolean outdated,
    State state,
    Fact<LogProgress> progress,
    Additions additions) {

  private static final Additions.Key<LogGap> GAP = new Additions.Key<>("gap", LogGap.class);
  private static final Additions.Key<ClientUrls> CLIENT_URLS =
      new Additions.Key<>("clientUrls", ClientUrls.class);

  private record ClientUrls(Set<URI> all) {}

  public enum State {
    /** It runs, or has yet to start. */
    UNDER_WAY,
    /** It has failed or is being deleted. Another pod can go on. */
    GONE,
    /** It has found that the log cannot go on from its last revision. */
    LOG_ENDED
  }

  public LogPod {
    members = Set.copyOf(members);
  }

  /** Creates one without additions. */
  public LogPod(
      String uid,
      Instant createdAt,
      String timeline,
      Set<String> members,
      boolean outdated,
      State state,
      Fact<LogProgress> progress) {
    this(uid, createdAt, timeline, members, outdated, state, progress, Additions.none());
  }

  /** The last one that it reports. Its {@link #progress} ends before the first one. */
  public Optional<LogGap> gap() {
    return additions.get(GAP);
  }

  public LogPod withGap(Optional<LogGap> gap) {
    return with(additions.with(GAP, gap));
  }

  /** At which URLs its order has the members; empty if the adapter does not say. */
  public Optional<Set<URI>> clientUrls() {
    return additions.get(CLIENT_URLS).map(ClientUrls::all);
  }

  public LogPod withClientUrls(Collection<URI> urls) {
    return with(additions.with(CLIENT_URLS, Optional.of(new ClientUrls(Set.copyOf(urls)))));
  }

  private LogPod with(Additions next) {
    return new LogPod(uid, createdAt, timeline, members, outdated, state, progress, next);
  }
}
