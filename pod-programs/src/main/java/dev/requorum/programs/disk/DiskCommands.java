package dev.requorum.programs.disk;

import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.programs.backup.Json;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The commands that read and drain a member's data directory. None writes to the original.
 *
 * @param message the file for the container's termination message
 */
public record DiskCommands(Path message, PrintStream out, PrintStream err) {
  private static final Map<String, String> USAGE =
      Map.of(
          TaskCommands.READ_DISK, "DIRECTORY thorough|quick",
          TaskCommands.PREPARE_DRAIN, "DIRECTORY COPY",
          TaskCommands.FINISH_DRAIN, "COPY DATABASE");

  /** Runs the command that the first word names, and returns its exit code. */
  public int run(List<String> words) {
    String name = words.get(0);
    boolean reads = name.equals(TaskCommands.READ_DISK);
    if (words.size() != 3 || (reads && !words.get(2).matches("thorough|quick"))) {
      err.printf("usage: %s %s%n", name, USAGE.get(name));
      return 2;
    }
    Path directory = Path.of(words.get(1));
    try {
      switch (name) {
        case TaskCommands.READ_DISK ->
            report(DataDirectory.read(directory, words.get(2).equals("thorough")));
        case TaskCommands.PREPARE_DRAIN -> Drain.prepare(directory, Path.of(words.get(2)));
        default -> Drain.finish(directory, Path.of(words.get(2)), Drain.PATIENCE);
      }
      return 0;
    } catch (IOException e) {
      err.println(e instanceof FileSystemException ? e.toString() : e.getMessage());
      return reads ? 1 : TaskCommands.NOT_DRAINED;
    }
  }

  private void report(DiskContent content) throws IOException {
    out.println(Json.write(content));
    Files.writeString(message, Json.write(content));
  }
}
