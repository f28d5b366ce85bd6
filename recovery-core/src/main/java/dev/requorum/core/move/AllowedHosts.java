package dev.requorum.core.move;

import dev.requorum.ports.ClusterRef;
import java.net.URI;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The hosts at which the operator may ask a source.
 *
 * @param patterns names or addresses. In a name, {@code *} stands for any text, and {@code
 *     {namespace}} for the namespace of the cluster. In an address of IPv4, {@code *} stands for
 *     digits and dots
 */
public record AllowedHosts(Set<String> patterns) {
  public AllowedHosts {
    patterns = Set.copyOf(patterns);
  }

  public static AllowedHosts all() {
    return new AllowedHosts(Set.of("*"));
  }

  public boolean allow(URI url, ClusterRef cluster) {
    String host = url.getHost();
    return host != null
        && patterns.stream()
            .anyMatch(one -> host.matches(regex(one.replace("{namespace}", cluster.namespace()))));
  }

  private static String regex(String pattern) {
    String any = pattern.matches("[0-9][0-9.*]*") ? "[0-9.]*" : ".*";
    return Stream.of(pattern.split("\\*", -1))
        .map(Pattern::quote)
        .collect(Collectors.joining(any, "(?i)", ""));
  }
}
