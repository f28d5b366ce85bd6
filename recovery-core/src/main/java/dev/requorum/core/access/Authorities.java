package dev.requorum.core.access;

import java.util.Set;

/**
 * The CAs of a cluster, each named by its key.
 *
 * @param own those that sign for the cluster, or did until lately
 * @param accepted those, and the others whose clients the members accept
 * @param replaceable false if the cluster shares its CA, so that the operator cannot make another
 */
public record Authorities(Set<String> own, Set<String> accepted, boolean replaceable) {
  public Authorities {
    own = Set.copyOf(own);
    accepted = Set.copyOf(accepted);
  }

  /** Of a cluster in plain text. */
  public static Authorities none() {
    return new Authorities(Set.of(), Set.of(), true);
  }
}
