package dev.requorum.e2e.world;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The files of a world. They are in its memory, except for logs that are to be kept. */
final class Layout {
  static final Path ROOT = Path.of("/run/world");
  static final Path HOSTS = ROOT.resolve("hosts");
  static final Path DISKS = ROOT.resolve("disks");
  static final Path LOGS = logs(System.getenv().getOrDefault("REQUORUM_WORLD_LOGS", ""));

  private Layout() {}

  private static Path logs(String given) {
    return given.isBlank() ? ROOT.resolve("logs") : Path.of(given).toAbsolutePath();
  }

  static Path makeDirectory(Path directory) {
    return Unchecked.call(() -> Files.createDirectories(directory));
  }

  static String read(Path file) {
    return new String(Unchecked.call(() -> Files.readAllBytes(file)), StandardCharsets.UTF_8);
  }

  static Path write(Path file, String text) {
    makeDirectory(file.getParent());
    return Unchecked.call(() -> Files.writeString(file, text));
  }
}
