package dev.requorum.core.sim;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A real mistake, as a change to the product's source.
 *
 * @param name in a word or two
 * @param mistake what somebody got wrong, in words
 * @param keptStory the story in {@code stories} that goes wrong with it; empty if it has its own in
 *     {@code planted}
 */
record PlantedBug(String name, String mistake, List<Edit> edits, Optional<String> keptStory) {

  /**
   * One place of it.
   *
   * @param type the class, below {@code dev.requorum.core}, or below {@code dev.requorum} if it
   *     begins with {@code ports}
   * @param old text that is exactly once in its methods
   * @param with what stands there instead
   */
  record Edit(String type, String old, String with) {}

  PlantedBug {
    edits = List.copyOf(edits);
  }

  /** The name of its kept story. */
  String story() {
    return keptStory.orElse(name.replace(' ', '-'));
  }

  /** The file of a short story that goes wrong with it. */
  Path story(Path root) {
    return root.resolve("recovery-core/src/test/resources/dev/requorum/core/sim")
        .resolve(
            keptStory.map("stories/"::concat).orElse("stories/" + name.replace(' ', '-'))
                + ".story");
  }

  PlantedBug(String name, String mistake, List<Edit> edits) {
    this(name, mistake, edits, Optional.empty());
  }

  PlantedBug(String name, String mistake, String type, String old, String with) {
    this(name, mistake, List.of(new Edit(type, old, with)));
  }
}
