package dev.requorum.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.requorum.e2e.stage.PinnedVersions;
import dev.requorum.fabric8.controlplane.Binaries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs shell commands in a home directory of their own, which has a link to {@code deploy}. */
public record Terminal(Path home) {

  static final Path REPOSITORY = Path.of("..").toAbsolutePath().normalize();
  private static final int LIMIT_MINUTES = 8;

  /** Puts these programs on the PATH. Skips the test if one is missing. */
  public static Terminal with(Path home, String... programs) throws IOException {
    Files.createSymbolicLink(home.resolve("deploy"), REPOSITORY.resolve("deploy"));
    Terminal terminal = new Terminal(home);
    terminal.install(programs);
    return terminal;
  }

  /** Has kubectl use this kubeconfig, unless {@code KUBECONFIG} names another. */
  public Terminal using(Path kubeconfig) throws IOException {
    Files.copy(kubeconfig, Files.createDirectories(home.resolve(".kube")).resolve("config"));
    return this;
  }

  /** Puts more programs on the PATH. Skips the test if one is missing. */
  void install(String... programs) throws IOException {
    for (String name : programs) {
      Optional<Path> program = Binaries.find(name);
      assumeTrue(
          program.isPresent(),
          "$REQUORUM_BIN lacks it: e2e/binaries/ensure.sh --for cluster " + name);
      Files.createSymbolicLink(home.resolve(name), program.get());
    }
  }

  /**
   * Puts this major version of Helm on the PATH, as {@code helm}. Skips the test if it is missing.
   */
  void useHelm(int major) throws IOException {
    Optional<Path> helm =
        Binaries.find("helm-" + PinnedVersions.of(major == 3 ? "HELM_3_VERSION" : "HELM_VERSION"));
    assumeTrue(helm.isPresent(), "$REQUORUM_BIN lacks it: e2e/binaries/ensure.sh helm");
    Files.deleteIfExists(home.resolve("helm"));
    Files.createSymbolicLink(home.resolve("helm"), helm.get());
  }

  /** Returns the only code block in docs/{@code page} that contains the text. */
  public static String shown(String page, String text) throws IOException {
    List<CodeBlock> blocks = CodeBlock.in(page).filter(one -> one.has(page, text)).toList();
    assertThat(blocks).as("code blocks with '%s' in %s", text, page).hasSize(1);
    return blocks.get(0).input();
  }

  public void write(String file, String text) throws IOException {
    Files.writeString(home.resolve(file), text);
  }

  /** Returns the standard output of the commands, which must all succeed. */
  public String type(String commands) throws IOException, InterruptedException {
    assertThat(run(commands)).as("%s%n%s%s", commands, read("out"), read("err")).isZero();
    return read("out");
  }

  /** Returns the standard error of a command that must fail. */
  String refusal(String command) throws IOException, InterruptedException {
    assertThat(run(command)).as(command).isNotZero();
    return read("err");
  }

  /** Returns the standard output of commands that may fail, as in a wait. */
  String attempt(String commands) {
    try {
      run(commands);
      return read("out");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** A shell for the commands, which is not started yet. */
  ProcessBuilder shell(String commands) {
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-euo", "pipefail", "-c", commands).directory(home.toFile());
    builder.environment().keySet().retainAll(List.of("KUBECONFIG"));
    builder.environment().put("HOME", home.toString());
    builder.environment().put("CHECKOUT", REPOSITORY.toString());
    builder.environment().put("PATH", home + ":" + System.getenv("PATH"));
    return builder;
  }

  private int run(String commands) throws IOException, InterruptedException {
    Process process =
        shell(commands)
            .redirectOutput(home.resolve("out").toFile())
            .redirectError(home.resolve("err").toFile())
            .start();
    process.getOutputStream().close();
    if (!process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      throw new AssertionError("did not end: " + commands + read("err"));
    }
    return process.exitValue();
  }

  private String read(String file) throws IOException {
    return Files.readString(home.resolve(file));
  }
}
