package dev.requorum.core.access;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Which namespaces may have users of a cluster, and on which keys.
 *
 * @param own the namespace of the cluster. It may have users on all keys, unless it is listed
 * @param prefixes by namespace
 */
public record AccessPolicy(String own, Map<String, List<String>> prefixes) {

  public AccessPolicy {
    prefixes = Map.copyOf(prefixes);
  }

  /** Why a user in this namespace may not have these prefixes; empty if it may. */
  public Optional<String> refusal(String namespace, Collection<String> asked) {
    if (!namespace.equals(own) && !prefixes.containsKey(namespace)) {
      return Optional.of(
          "spec.auth.namespaces of the cluster does not list namespace " + namespace);
    }
    List<String> allowed = prefixes.getOrDefault(namespace, List.of(""));
    return asked.stream()
        .filter(prefix -> allowed.stream().noneMatch(prefix::startsWith))
        .findFirst()
        .map(
            prefix ->
                "spec.access has the prefix \"%s\", but the cluster allows namespace %s only prefixes that begin with one of %s"
                    .formatted(prefix, namespace, allowed));
  }
}
