package dev.requorum.fabric8.task;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.collect.Streams;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds the sentence that says why a container failed. Its termination message is that sentence, or
 * else the last 2 KB of its log, which may begin in the middle of a stack trace.
 */
final class LastWords {

  private static final int LONGEST = 500;

  /** How etcdctl and etcdutl end. */
  private static final Pattern ERROR = Pattern.compile("(?m)^Error: (.*)$");

  /** The first line of a crash of Go or Java. */
  private static final Pattern CRASH =
      Pattern.compile("(?m)^(?:panic:|fatal error:|Exception in thread \"[^\"]*\") (.*)$");

  /** How etcd logs its own crash. */
  private static final Pattern FATAL_ENTRY =
      Pattern.compile(
          "\"level\":\"(?:fatal|panic)\".*?\"msg\":\"([^\"]*)\"(?:.*?\"error\":\"((?:[^\"\\\\]|\\\\.)*+)\")?");

  private static final Pattern STACK_FRAME = Pattern.compile("(?m)^\t(at |\\S+\\.(go|s):[0-9]+)");

  /**
   * Each entry in a log of etcd and its tools names a line of the source. Java logs options from
   * its environment.
   */
  private static final Pattern LOG_ENTRY =
      Pattern.compile("\\.go:[0-9]+.*|Picked up _JAVA_OPTIONS.*");

  private LastWords() {}

  /** One line without a stack trace; empty if the message does not say why. */
  static String of(String container, String message) {
    String crashed = "container %s crashed".formatted(container);
    String words =
        last(ERROR, message)
            .map(error -> error.group(1))
            .or(() -> causeOfCrash(message).map(cause -> crashed + ": " + cause))
            .or(() -> last(STACK_FRAME, message).map(frame -> crashed))
            .orElseGet(() -> afterLog(message));
    return Ascii.truncate(words.strip(), LONGEST, "...");
  }

  private static Optional<String> causeOfCrash(String log) {
    return last(FATAL_ENTRY, log)
        .map(entry -> entry.group(1) + (entry.group(2) == null ? "" : ": " + entry.group(2)))
        .or(() -> last(CRASH, log).map(crash -> crash.group(1)));
  }

  private static String afterLog(String message) {
    int end = last(LOG_ENTRY, message).map(MatchResult::end).orElse(0);
    return CharMatcher.whitespace().collapseFrom(message.substring(end), ' ');
  }

  private static Optional<MatchResult> last(Pattern pattern, String log) {
    return Streams.findLast(pattern.matcher(log).results());
  }
}
