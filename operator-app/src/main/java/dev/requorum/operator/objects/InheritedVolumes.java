package dev.requorum.operator.objects;

import com.google.common.base.Splitter;
import com.google.common.collect.Comparators;
import dev.requorum.fabric8.internal.ClaimAnnotations;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/**
 * The volumes that a deleted cluster left behind for a new one of the same name.
 *
 * @param ordinals the ordinals of their members
 * @param directory the data directory that the claims name, the newest one if they name several;
 *     empty for the top directory of the volumes
 */
record InheritedVolumes(Set<Integer> ordinals, Optional<String> directory) {

  /** Directories are named after the time of a loss and counters: 20261125-034918-2-10. */
  private static final Comparator<String> BY_AGE =
      Comparator.comparing(
          Splitter.on('-')::splitToList,
          Comparators.lexicographical(
              Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())));

  private static final InheritedVolumes NONE = new InheritedVolumes(Set.of(), Optional.empty());

  static InheritedVolumes find(ClusterApi api, LiveObjects live) {
    if (live.state().isPresent() && live.statefulSet().isPresent()) {
      return NONE;
    }
    var claims = api.claimsWithData();
    Optional<String> directory =
        claims.values().stream()
            .flatMap(claim -> ClaimAnnotations.of(claim).directory().stream())
            .max(BY_AGE);
    // claims beside a StatefulSet may be its own, unless a restore has marked them
    return live.statefulSet().isPresent() && directory.isEmpty()
        ? NONE
        : new InheritedVolumes(Set.copyOf(claims.keySet()), directory);
  }
}
