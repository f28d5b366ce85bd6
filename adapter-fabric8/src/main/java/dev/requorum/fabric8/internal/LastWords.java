package dev.requorum.fabric8.internal;

import com.google.common.collect.Streams;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Why etcd ended, by the end of its log. Kubernetes keeps that if the container says {@code
 * terminationMessagePolicy: FallbackToLogsOnError}.
 */
final class LastWords {

  /** Above it, a signal ended the container, and nothing that etcd said explains that. */
  private static final int LAST_EXIT_CODE = 127;

  /** etcd logs JSON. The line that is cut off first may lack its beginning. */
  private static final String ERROR = "\"error\":\"((?:\\\\.|[^\"\\\\])*)\"";

  private static final Pattern FATAL = Pattern.compile("\"level\":\"(?:fatal|panic)\".*?" + ERROR);

  private static final Pattern PANIC = Pattern.compile("(?m)^(?:panic|fatal error): (.+)$");

  private static final Pattern LOGGED = Pattern.compile(ERROR);

  /** An option that is not understood is told before the log begins. */
  private static final Pattern OPTION = Pattern.compile("\\A\\s*(\\S.*)\\n+Usage:");

  private LastWords() {}

  static Optional<String> of(ContainerStateTerminated ended) {
    int code = ended.getExitCode() == null ? 0 : ended.getExitCode();
    if (ended.getMessage() == null || code <= 0 || code > LAST_EXIT_CODE) {
      return Optional.empty();
    }
    return Stream.of(FATAL, PANIC, LOGGED, OPTION)
        .flatMap(error -> Streams.findLast(error.matcher(ended.getMessage()).results()).stream())
        .findFirst()
        .map(found -> found.group(1).replaceAll("\\\\[nt]", " ").replaceAll("\\\\(.)", "$1"));
  }
}
