package dev.requorum.resources.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** What a program printed, and its exit code. */
public record Program(int code, String output, String errors) {

  public static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

  /** Runs it in a scratch directory, for up to two minutes. */
  public static Program run(Path work, Object... command) throws IOException, InterruptedException {
    return run(work, Duration.ofMinutes(2), command);
  }

  public static Program run(Path work, Duration limit, Object[] command)
      throws IOException, InterruptedException {
    Path output = work.resolve("output");
    Path errors = work.resolve("errors");
    Process process =
        new ProcessBuilder(Stream.of(command).map(Object::toString).toList())
            .directory(work.toFile())
            .redirectOutput(output.toFile())
            .redirectError(errors.toFile())
            .start();
    try {
      assertThat(process.waitFor(limit.toSeconds(), TimeUnit.SECONDS))
          .as("%s ends", command[0])
          .isTrue();
    } finally {
      process.destroyForcibly();
    }
    return new Program(process.exitValue(), Files.readString(output), Files.readString(errors));
  }

  /** The output of a program that must have succeeded. */
  public String result() {
    assertThat(code).as(errors).isZero();
    return output;
  }
}
