package dev.requorum.operator.config;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import com.google.common.primitives.Ints;
import dev.requorum.resources.validation.Times;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads what a pod is told: its variables and its DNS domain. A blank variable is not set. */
record Environment(Map<String, String> variables) {

  /** The kubelet begins it with the pod's namespace, all Services, and the whole cluster. */
  private static final Pattern SEARCH =
      Pattern.compile("(?m)^search\\h+\\S+\\.svc\\.(\\S+)\\h+svc\\.\\1\\h+\\1(\\s|$)");

  /** Empty if the file cannot be read or searches for no Services, as outside of Kubernetes. */
  static Optional<String> clusterDomain(Path resolvConf) {
    try {
      var searches = SEARCH.matcher(Files.readString(resolvConf)).results();
      return searches.map(search -> search.group(1)).findFirst();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  Optional<String> text(String name) {
    return Optional.ofNullable(variables.get(name)).map(String::trim).filter(v -> !v.isEmpty());
  }

  Set<String> names(String name) {
    return ImmutableSet.copyOf(
        Splitter.on(',').trimResults().omitEmptyStrings().split(text(name).orElse("")));
  }

  Optional<String> matching(String name, String pattern, String valid) {
    return parse(name, valid, text -> Optional.of(text).filter(given -> given.matches(pattern)));
  }

  Optional<Integer> number(String name, int least, int most) {
    return parse(
        name,
        "a number from %d to %d".formatted(least, most),
        text -> Optional.ofNullable(Ints.tryParse(text)).filter(n -> n >= least && n <= most));
  }

  Optional<Duration> duration(String name) {
    return parse(
        name,
        "a duration of whole seconds, 1s or more, such as 15s or 1m30s",
        text -> Times.duration(text).filter(duration -> !duration.isZero()));
  }

  private <T> Optional<T> parse(String name, String valid, Function<String, Optional<T>> parser) {
    Optional<String> given = text(name);
    Optional<T> value = given.flatMap(parser);
    if (given.isPresent() && value.isEmpty()) {
      throw new StartFailure("%s must be %s, not \"%s\"", name, valid, given.get());
    }
    return value;
  }
}
