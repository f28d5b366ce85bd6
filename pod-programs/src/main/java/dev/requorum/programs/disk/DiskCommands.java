package dev.requorum.programs.disk;

import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.programs.bolt.NotUnderstood;
import dev.requorum.programs.pod.Json;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The commands that read and drain a member's data directory, and end the sessions and former
 * logins in a new one. None writes to the original.
 *
 * @param message the file for the container's termination message
 */
public record DiskCommands(Path message, PrintStream out, PrintStream err) {
  /** What a command takes, and a pattern for its last word. */
  private record Usage(String words, String last) {
    int count() {
      return words.split(" ", -1).length;
    }
  }

  private static final Map<String, Usage> USAGE =
      Map.of(
          TaskCommands.READ_DISK,
          new Usage("DIRECTORY thorough|quick", "thorough|quick"),
          TaskCommands.PREPARE_DRAIN,
          new Usage("DIRECTORY COPY", ".+"),
          TaskCommands.FINISH_DRAIN,
          new Usage("COPY DATABASE", ".+"),
          TaskCommands.END_SESSIONS,
          new Usage("DIRECTORY SECONDS", "[0-9]{1,18}"),
          TaskCommands.REMOVE_LOGINS,
          new Usage("DIRECTORY BACKUP TIME", "[-0-9]{10}T[:0-9]{8}Z"));

  /** Runs the command that the first word names, and returns its exit code. */
  public int run(List<String> words) {
    String name = words.get(0);
    Usage usage = Optional.ofNullable(USAGE.get(name)).orElseThrow();
    if (words.size() != usage.count() + 1 || !words.get(usage.count()).matches(usage.last())) {
      err.printf("usage: %s %s%n", name, usage.words());
      return 2;
    }
    Path directory = Path.of(words.get(1));
    try {
      switch (name) {
        case TaskCommands.READ_DISK ->
            report(DataDirectory.read(directory, words.get(2).equals("thorough")));
        case TaskCommands.END_SESSIONS -> endSessions(directory, Long.parseLong(words.get(2)));
        case TaskCommands.REMOVE_LOGINS ->
            out.printf(
                "removed %d users%n",
                FormerLogins.remove(directory, words.get(2), Instant.parse(words.get(3))));
        case TaskCommands.PREPARE_DRAIN -> Drain.prepare(directory, Path.of(words.get(2)));
        default -> Drain.finish(directory, Path.of(words.get(2)), Drain.PATIENCE);
      }
      return 0;
    } catch (IOException e) {
      err.println(e instanceof FileSystemException ? e.toString() : e.getMessage());
      return name.endsWith("-drain") ? TaskCommands.NOT_DRAINED : 1;
    }
  }

  /** The files of a future etcd must not keep its cluster from being rebuilt. */
  private void endSessions(Path directory, long seconds) throws IOException {
    try {
      int ended = Leases.revokeUpTo(directory, seconds);
      out.printf("revoked %d leases with a TTL of up to %d s%n", ended, seconds);
      Files.writeString(message, Integer.toString(ended));
    } catch (NotUnderstood e) {
      err.println("revoked no lease: " + e.getMessage());
    }
  }

  private void report(DiskContent content) throws IOException {
    out.println(Json.write(content));
    Files.writeString(message, Json.write(content));
  }
}
