package dev.requorum.ports.kubernetes;

import java.net.URI;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The start configuration for a member with an empty disk: the content of the ConfigMap {@code
 * <name>-state}. A member with data ignores the membership and uses only the directory.
 *
 * @param members peer URL by member name
 * @param directory the name of the data directory on every member's volume; empty for the top
 *     directory, which is used until a restore
 */
public record InitialCluster(
    State state, SortedMap<String, URI> members, Optional<String> directory) {

  private static final String SEAL = "sealed";

  /** {@code ETCD_INITIAL_CLUSTER_STATE}. */
  public enum State {
    NEW,
    EXISTING
  }

  public InitialCluster {
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
  }

  /** Creates a configuration for the volume's top directory. */
  public InitialCluster(State state, Map<String, URI> members) {
    this(state, new TreeMap<>(members), Optional.empty());
  }

  /** Returns a copy with another directory. */
  public InitialCluster in(Optional<String> next) {
    return new InitialCluster(state, members, next);
  }

  /**
   * Returns a configuration that names no member. A member with an empty disk then exits at once,
   * instead of rejoining under its old id without the writes it acknowledged.
   */
  public static InitialCluster sealed() {
    return new InitialCluster(
        State.EXISTING, Map.of(SEAL, URI.create("http://sealed.invalid:2380")));
  }

  /** Whether this member may start with an empty disk. */
  public boolean names(String member) {
    return members.containsKey(member);
  }

  public boolean isSealed() {
    return equals(sealed().in(directory));
  }
}
