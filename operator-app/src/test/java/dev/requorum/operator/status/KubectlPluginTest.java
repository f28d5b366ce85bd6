package dev.requorum.operator.status;

import static dev.requorum.operator.world.OperatorWorld.repository;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.operator.OperatorMain;
import dev.requorum.operator.api.EtcdBackup;
import dev.requorum.operator.deploy.Program;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With a script in place of kubectl, which notes its arguments. */
@DisplayName("kubectl requorum")
class KubectlPluginTest {

  private static final String EXEC =
      "exec --stdin pod/%s -n etcd --context prod --namespace requorum -- /opt/java/bin/java"
          + " @/app/jvm.options -Xms8m -Xmx32m dev.requorum.operator.OperatorMain explain";

  @TempDir private Path directory;

  @Test
  @DisplayName("explain reads the cluster with the user's options, and asks pods until one answers")
  void explains() throws Exception {
    kubectl(
        "case \"$1 $2 $3\" in 'get pods '*) echo pod/dead pod/alive ;; get*) echo '{the cluster}'"
            + " ;; *alive) cat ;; *) exit 1 ;; esac");

    assertThat(run("explain demo -n etcd --context prod")).isEqualTo("{the cluster}\nexit code 0");
    assertThat(calls())
        .containsExactly(
            "get etcdclusters.operator.etcd.io demo -n etcd --context prod --output json",
            "get pods -n etcd --context prod --namespace requorum --selector"
                + " app.kubernetes.io/component=operator --output name",
            EXEC.formatted("dead"),
            EXEC.formatted("alive"));
  }

  @Test
  @DisplayName("explain prints all characters, though the container of the operator has no locale")
  void encoding() throws Exception {
    kubectl(
        """
        case "$1 $2" in
          'get pods') echo pod/alive ;;
          get*) echo '{"status": {"conditions": [{"type": "Available", "message": "quota…"}]}}' ;;
          *) LC_ALL=C exec '%s' -XX:TieredStopAtLevel=1 -cp '%s' %s explain ;;
        esac
        """
            .formatted(
                Program.JAVA, System.getProperty("java.class.path"), OperatorMain.class.getName()));

    assertThat(run("explain demo")).contains(": quota…\n").endsWith("exit code 0");
  }

  @ParameterizedTest(name = "{0}: {2}")
  @CsvSource(
      textBlock =
          """
          explain, echo not found >&2; exit 1, not found
          explain, [ $1 = get ] && echo pod/dead, (?s).*no pod of the operator answered.*kubectl -n requorum get pods.*
          backup,  [ $1 = create ] && echo x || echo Failed: full, Failed: full
          backups, case $1 in get) echo pod/one pod/two ;; exec) echo no spec.backup >&2; exit 3 ;; esac, no spec.backup
          """)
  @DisplayName("says once what went wrong, and ends with 1")
  void failures(String command, String kubectl, String output) throws Exception {
    kubectl(kubectl);
    assertThat(run(command + " demo")).matches(output + "\nexit code 1");
  }

  @Test
  @DisplayName("backup creates an EtcdBackup, and says how far it is and what was stored")
  void backup() throws Exception {
    kubectl(
        """
        case $1 in
          create) cat >created; echo etcdbackup/demo-x ;;
          get) echo x >>looks; case $(wc -l <looks) in
            1) echo ': ' ;;
            2 | 3) echo 'Running: step 1' ;;
            4) echo no connection >&2; exit 1 ;;
            *) echo 'Succeeded: stored' ;;
          esac ;;
        esac
        """);

    assertThat(run("backup demo -n etcd"))
        .isEqualTo("Running: step 1\nno connection\nSucceeded: stored\nexit code 0");
    assertThat(calls())
        .startsWith(
            "create -n etcd --output name --filename -",
            "get etcdbackup/demo-x -n etcd --output jsonpath={.status.phase}: {.status.message}");
    String created = Files.readString(directory.resolve("created"));
    EtcdBackup backup = Serialization.unmarshal(created, EtcdBackup.class);
    assertThat(backup.getSpec().clusterRef).isEqualTo("demo");
  }

  @Test
  @DisplayName("backup leaves the backup going when it is interrupted, and says so")
  void interrupted() throws Exception {
    kubectl(
        "[ $1 = create ] && echo etcdbackup/demo-x || { echo 'Running: step 1'; kill -INT $PPID; }");

    assertThat(run("backup demo -n etcd"))
        .contains("the backup goes on. To see it: kubectl get etcdbackup/demo-x -n etcd\n")
        .endsWith("exit code 130");
  }

  @ParameterizedTest
  @CsvSource({"Succeeded, 0", "Failed, 1"})
  @DisplayName("backups creates the pod that the operator describes, prints its log and deletes it")
  void backups(String phase, int exitCode) throws Exception {
    kubectl(
        """
        case "$1 $2" in
          'get pods') echo pod/operator ;;
          'get etcdclusters'*) echo '{the cluster}' ;;
          exec*) cat; echo " $@" ;;
          create*) cat >created; echo pod/demo-backups-x ;;
          'get pod/'*) echo %s ;;
          logs*) echo 'the table' ;;
        esac
        """
            .formatted(phase));

    assertThat(run("backups demo -n etcd")).isEqualTo("the table\nexit code " + exitCode);
    assertThat(directory.resolve("created"))
        .content()
        .startsWith("{the cluster}")
        .contains("OperatorMain listing-pod pod/operator");
    assertThat(calls()).endsWith("delete pod/demo-backups-x -n etcd --wait=false");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "demo", "explain", "explain -n etcd demo", "backup", "backups -n etcd"})
  @DisplayName("says how to call it")
  void misused(String arguments) throws Exception {
    assertThat(run(arguments)).startsWith("usage: ").endsWith("exit code 2");
  }

  private void kubectl(String script) throws IOException {
    Path file = directory.resolve("kubectl");
    Files.writeString(file, "#!/bin/sh\necho \"$@\" >>calls\n" + script);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  private List<String> calls() throws IOException {
    return Files.readAllLines(directory.resolve("calls"));
  }

  /** What it printed, and its exit code. */
  private String run(String arguments) throws Exception {
    // A build in the background ignores SIGINT, and a shell cannot trap what it inherited so.
    String line =
        "PATH=$PWD:$PATH exec env --default-signal=INT \"$0\" %s 2>&1".formatted(arguments);
    Program plugin =
        Program.run(directory, "sh", "-c", line, repository("deploy/kubectl-requorum"));
    return plugin.output() + "exit code " + plugin.code();
  }
}
