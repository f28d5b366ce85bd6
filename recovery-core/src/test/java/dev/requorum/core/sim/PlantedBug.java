package dev.requorum.core.sim;

import java.util.List;

/**
 * A real mistake, as a change to the product's source.
 *
 * @param name in a word or two
 * @param mistake what somebody got wrong, in words
 * @param breaks the simple name of an {@link Invariant}
 * @param story the name of the kept story in which it does so
 */
record PlantedBug(String name, String mistake, String breaks, String story, List<Edit> edits) {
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

  @Override
  public String toString() {
    return name;
  }
}
