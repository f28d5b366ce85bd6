package dev.requorum.ports.task;

import java.util.regex.Pattern;

/** How commands and annotations name the data directories on a volume. */
public final class DirectoryNames {

  /** Stands for the top directory of a volume. */
  public static final String TOP = ".";

  private static final Pattern LEAF = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

  private DirectoryNames() {}

  /** Whether a directory below the top may have this name. */
  public static boolean isLeaf(String name) {
    return LEAF.matcher(name).matches();
  }

  /** Whether this is the name of a directory below the top, or {@link #TOP}. */
  public static boolean isDirectory(String word) {
    return word.equals(TOP) || isLeaf(word);
  }
}
