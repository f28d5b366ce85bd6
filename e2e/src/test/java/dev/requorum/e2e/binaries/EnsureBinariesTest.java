package dev.requorum.e2e.binaries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.requorum.e2e.world.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** e2e/binaries/ensure.sh on machines that lack one thing or another; curl and go are scripts. */
class EnsureBinariesTest {
  private static final String WANTED = "kube-apiserver";
  private static final String FIND_OUTPUT =
      "for url; do :; done; while [ \"$1\" != -o ]; do shift; done; ";

  @TempDir Path machine;
  private Path cached;

  @BeforeEach
  void equip() {
    cached = machine.resolve("cache/bin/kube-apiserver-1.34.3");
    shell(
        """
        mkdir path given release
        ln -s -t path $(type -P awk bash cat chmod dirname flock grep gzip head ln mkdir mktemp mv \
          readlink rm sed sha256sum sleep sort tail tar timeout tr uname)
        """);
  }

  @Test
  @DisplayName("A given binary is used only if it has the pinned version")
  void given() throws IOException {
    script("given/" + WANTED, "echo Kubernetes v1.34.31");
    assertFails(WANTED, "given/kube-apiserver is not kube-apiserver 1.34.3");

    script("given/" + WANTED, "echo Kubernetes v1.34.3");
    assertThat(ensure(WANTED)).isEqualTo(cached.getParent() + "\n");
    assertThat(cached).isExecutable();
  }

  @Test
  @DisplayName("Without a release, conda and a Go that is new enough, it says what to install")
  void saysWhatToInstall() throws IOException {
    assertFails("garage", "Install micromamba, mamba or conda");
    assertFails(WANTED, "curl is missing", "Install Go 1.26 or newer", "name that in REQUORUM_BIN");

    script("path/go", "case \"$2\" in GOVERSION) echo go1.22.5 ;; GOTOOLCHAIN) echo local ;; esac");
    assertFails(WANTED, "Go 1.22.5 is too old", "Install Go 1.26 or newer");
  }

  @Test
  @DisplayName("A release is taken only if it has the published checksum")
  void release() throws IOException {
    String curl =
        "case $url in *.sha256) echo right | sha256sum | head -c 64 ;; *) echo %s ;; esac >\"$2\"";
    script("path/curl", FIND_OUTPUT + curl.formatted("wrong"));
    assertFails(WANTED, "checksum", "thrown away");

    script("path/curl", FIND_OUTPUT + curl.formatted("right"));
    ensure(WANTED);
    assertThat(cached).isExecutable().hasContent("right");
  }

  @Test
  @DisplayName("The binary is taken from a release that is an archive")
  void archive() throws IOException {
    script("release/versitygw", "");
    shell("for cpu in x86_64 arm64; do tar -czf versitygw_v1.8.0_Linux_$cpu.tar.gz release; done");
    shell("sha256sum *.tar.gz >checksums.txt");
    script(
        "path/curl",
        FIND_OUTPUT + "cat $MACHINE/${url#*/versity/versitygw/releases/download/v1.8.0/} >\"$2\"");

    ensure("versitygw");
    assertThat(cached.resolveSibling("versitygw-1.8.0")).isExecutable();
  }

  @Test
  @DisplayName("Without a release, Kubernetes is taken from conda-forge")
  void condaForge() throws IOException {
    script("release/" + WANTED, "echo Kubernetes v1.34.3");
    script(
        "path/micromamba",
        "while [ \"$1\" != -p ]; do shift; done; mkdir -p $2; mv $MACHINE/release $2/bin");

    assertThat(ensure(WANTED + " 2>&1")).contains(WANTED + " 1.34.3 taken from conda-forge");
    assertThat(cached).isExecutable();
  }

  @Test
  @DisplayName("A host that cannot be reached is asked once, not once for each binary")
  void unreachableHost() throws IOException {
    script("path/curl", "echo asked >>$MACHINE/asked; echo 'curl: (6) no such host' >&2; exit 6");
    script(
        "path/go",
        """
        case "$*" in
          'env GOVERSION') echo go1.26.0 ;;
          'mod download'*) echo '"Dir": "%s"' ;;
          build*-o*) %s echo built >"$2" ;;
        esac
        """
            .formatted(machine, FIND_OUTPUT));
    Files.writeString(machine.resolve("go.mod"), "\tk8s.io/api v0.0.0\n");

    assertThat(ensure(WANTED + " kube-controller-manager 2>&1"))
        .contains("no official release from dl.k8s.io: curl: (6) no such host");
    assertThat(machine.resolve("asked")).hasContent("asked");
    assertThat(cached).hasContent("built");
  }

  private void assertFails(String name, String... words) {
    assertThatThrownBy(() -> ensure(name))
        .hasMessageContaining("status 1:")
        .hasMessageContainingAll(words);
    assertThat(cached).doesNotExist();
  }

  private String ensure(String arguments) {
    String settings =
        "MACHINE=$PWD PATH=$PWD/path REQUORUM_BIN=$PWD/given REQUORUM_CACHE=$PWD/cache";
    Path script = Path.of("binaries/ensure.sh").toAbsolutePath();
    return shell("timeout 60 env -i %s '%s' %s".formatted(settings, script, arguments));
  }

  private String shell(String script) {
    return Command.run("env", "-C", machine.toString(), "bash", "-ec", script);
  }

  private void script(String path, String body) throws IOException {
    Path file = Files.writeString(machine.resolve(path), "#!/bin/sh\n" + body + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }
}
