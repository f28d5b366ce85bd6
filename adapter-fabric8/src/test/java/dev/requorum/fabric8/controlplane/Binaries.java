package dev.requorum.fabric8.controlplane;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The programs in {@code $REQUORUM_BIN}, as {@code e2e/binaries/ensure.sh} names them. */
public final class Binaries {
  private static final String DIRECTORY = System.getenv().getOrDefault("REQUORUM_BIN", "");

  private Binaries() {}

  /** Finds {@code etcd-3.5.36} by that name, and the newest version by the name {@code etcd}. */
  public static Optional<Path> find(String name) {
    return Stream.ofNullable(new File(DIRECTORY).listFiles(File::canExecute))
        .flatMap(Stream::of)
        .filter(file -> file.getName().matches(Pattern.quote(name) + "(-[0-9.]+)?"))
        .max(Comparator.comparing(Binaries::version, Arrays::compare))
        .map(file -> file.toPath().toAbsolutePath());
  }

  /** Like {@link #find}, but fails with advice if the program is missing. */
  public static Path path(String name) {
    String advice =
        "no %s in REQUORUM_BIN (%s): set it to the directory that e2e/binaries/ensure.sh prints";
    return find(name)
        .orElseThrow(() -> new IllegalStateException(advice.formatted(name, DIRECTORY)));
  }

  private static int[] version(File file) {
    Matcher numbers = Pattern.compile("\\d+").matcher(file.getName());
    return numbers.results().mapToInt(number -> Integer.parseInt(number.group())).toArray();
  }
}
