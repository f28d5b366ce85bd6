package dev.requorum.e2e.world;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs a short command to its end. */
public final class Command {
  private Command() {}

  public static String run(String... command) {
    return run(List.of(command));
  }

  /** Returns its standard output. If it fails, a WorldException has its standard error. */
  public static String run(List<String> command) {
    try {
      Path errors = Files.createTempFile("command", ".err");
      try {
        Process process = new ProcessBuilder(command).redirectError(errors.toFile()).start();
        process.getOutputStream().close();
        byte[] output = process.getInputStream().readAllBytes();
        if (process.onExit().join().exitValue() != 0) {
          throw new WorldException(
              "%s ended with status %d: %s"
                  .formatted(command, process.exitValue(), Layout.read(errors).strip()));
        }
        return new String(output, StandardCharsets.UTF_8);
      } finally {
        Files.delete(errors);
      }
    } catch (IOException e) {
      throw new WorldException("cannot run " + command, e);
    }
  }

  static void shell(String script) {
    run("sh", "-ec", script);
  }

  public static boolean succeeds(String script) {
    try {
      shell(script);
      return true;
    } catch (WorldException failed) {
      return false;
    }
  }
}
