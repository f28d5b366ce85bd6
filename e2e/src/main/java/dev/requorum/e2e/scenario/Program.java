package dev.requorum.e2e.scenario;

import java.util.Optional;

/** How the programs behind make targets read their settings, and how they end. */
public final class Program {
  private Program() {}

  /** An environment variable, if it is set. Exits with 2 unless it is a number in this range. */
  public static Optional<Long> number(String name, long least, long most) {
    Optional<String> given = Site.setting(name);
    Optional<Long> number = given.filter(text -> text.matches("[0-9]{1,18}")).map(Long::valueOf);
    if (given.isPresent() && number.filter(n -> least <= n && n <= most).isEmpty()) {
      System.err.printf(
          "%s must be a number from %d to %d, not '%s'%n", name, least, most, given.get());
      System.exit(2);
    }
    return number;
  }

  public static int count(String name, int otherwise) {
    return number(name, 1, 99_999).map(Long::intValue).orElse(otherwise);
  }

  /** Ends the JVM afterwards, which the threads of clients and of a world would keep alive. */
  public static void run(Runnable program) {
    try {
      program.run();
      System.exit(0);
    } catch (AssertionError | RuntimeException failure) {
      failure.printStackTrace(System.err);
      System.exit(1);
    }
  }
}
