package dev.requorum.core;

import java.util.Collection;
import java.util.stream.Collectors;

/** The parts of the engine's messages that an operator needs for messages of its own. */
public final class Messages {

  private static final int MOST_NAMES = 4;

  private Messages() {}

  public static String paused() {
    return "The cluster is paused, so it is neither changed nor recovered";
  }

  public static String paused(String otherwise) {
    return paused() + ". Otherwise: " + otherwise;
  }

  /** The first few names, and how many more there are. */
  public static String names(Collection<String> names) {
    String first = names.stream().limit(MOST_NAMES).collect(Collectors.joining(", "));
    int more = names.size() - MOST_NAMES;
    return more > 0 ? "%s and %d more".formatted(first, more) : first;
  }
}
