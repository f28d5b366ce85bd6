package dev.requorum.e2e.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.fabric8.controlplane.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The launcher of a world")
class LauncherTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final String LAUNCHER = System.getenv("REQUORUM_WORLD") + "/bin/java";

  @ParameterizedTest(name = "SIG{0}")
  @ValueSource(strings = {"KILL", "TERM"})
  @DisplayName("ends all processes of its world when it gets")
  void leavesNothing(String signal) {
    // A new world does not see the temporary files of this one.
    Path home = Path.of("target/launcher-" + signal).toAbsolutePath();
    Path java = Layout.write(home.resolve("bin/java"), "#!/bin/sh\nsleep 600 & echo runs; wait");
    assertThat(java.toFile().setExecutable(true)).isTrue();
    var environment = Map.of("JAVA_HOME", home.toString());
    var launcher = new WorldProcess(List.of(LAUNCHER), environment, home.resolve("log"));
    Await.until("it runs", LIMIT, () -> launcher.log().contains("runs"), launcher::log);
    List<ProcessHandle> all = ProcessHandle.of(launcher.pid()).orElseThrow().descendants().toList();
    assertThat(all).hasSize(3);

    Command.shell("kill -%s %d".formatted(signal, launcher.pid()));

    // Nothing reaps orphans in a world. A zombie counts as alive, but has no command.
    Await.until(
        "all end",
        LIMIT,
        () -> all.stream().allMatch(one -> one.info().command().isEmpty()),
        () -> all);
  }

  @Test
  @DisplayName("hands on arguments and the exit status")
  void isTransparent() {
    assertThatThrownBy(() -> Command.run(LAUNCHER, "NoSuchClass"))
        .hasMessageContainingAll("status 1:", "main class NoSuchClass");
  }

  @Test
  @DisplayName("says what to do without Java, and without user namespaces")
  void saysWhatIsMissing() {
    assertThatThrownBy(() -> Command.run("env", "REQUORUM_JAVA_HOME=/nowhere", LAUNCHER))
        .hasMessageContainingAll("status 69", "set JAVA_HOME to a JDK");
    String forbidden = "echo 0 >/proc/sys/user/max_user_namespaces && exec \"$0\"";
    assertThatThrownBy(() -> Command.run("unshare", "-Ur", "sh", "-c", forbidden, LAUNCHER))
        .hasMessageContainingAll("status 69", "sysctl -w user.max_user_namespaces=", "seccomp");
  }
}
