package dev.requorum.e2e.world;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The files of a world. They are in its memory, except for logs that are to be kept. */
final class Layout {
  static final Path ROOT = Path.of("/run/world");
  static final Path DISKS = ROOT.resolve("disks");
  static final Path LOGS = logs(System.getenv().getOrDefault("REQUORUM_WORLD_LOGS", ""));

  private Layout() {}

  private static Path logs(String given) {
    return given.isBlank() ? ROOT.resolve("logs") : Path.of(given).toAbsolutePath();
  }

  static Path makeDirectory(Path directory) {
    try {
      return Files.createDirectories(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String read(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Path write(Path file, String text) {
    makeDirectory(file.getParent());
    try {
      return Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
