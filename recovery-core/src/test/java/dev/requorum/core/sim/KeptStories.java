package dev.requorum.core.sim;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** The stories in which the simulator has found a defect. */
final class KeptStories {
  private KeptStories() {}

  /** By the names of their files, without the ending. */
  static Map<String, Story> byName() {
    Map<String, Story> all = new TreeMap<>();
    URI directory = URI.create(KeptStories.class.getResource("stories").toString());
    try (var files = Files.list(Path.of(directory))) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString().replace(".story", "");
        all.put(name, Story.read(Files.readAllLines(file)));
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return all;
  }
}
