package dev.requorum.operator.deploy;

import static dev.requorum.resources.world.OperatorWorld.repository;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.operator.OperatorMain;
import dev.requorum.resources.api.EtcdBackup;
import dev.requorum.resources.api.EtcdKeyRestore;
import dev.requorum.resources.api.EtcdRestore;
import dev.requorum.resources.world.Program;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With a script in place of kubectl, which notes its arguments. */
@DisplayName("kubectl requorum")
class KubectlPluginTest {

  @TempDir private Path directory;

  @Test
  @DisplayName(
      "of an earlier release gets all characters from explain, though the container has no locale")
  void encoding() throws Exception {
    Files.writeString(
        directory.resolve("cluster"),
        """
        {"status": {"conditions": [{"type": "Available", "message": "quota…"}]}}""");
    String line = "LC_ALL=C exec \"$0\" -XX:TieredStopAtLevel=1 -cp \"$1\" \"$2\" explain <cluster";
    String classes = System.getProperty("java.class.path");

    assertThat(
            Program.run(
                    directory,
                    "sh",
                    "-c",
                    line,
                    Program.JAVA,
                    classes,
                    OperatorMain.class.getName())
                .result())
        .contains(": quota…\n");
  }

  @ParameterizedTest(name = "{0}: {2}")
  @CsvSource(
      textBlock =
          """
          explain, echo not found >&2; exit 1, not found
          report,  echo not found >&2; exit 1, not found
          backup,  [ $1 = create ] && echo x || echo Failed: full, Failed: full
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

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "yes, Succeeded: went back, 1",
    "no, To drop it: kubectl delete etcdrestore/demo-x -n etcd, 0"
  })
  @DisplayName("restore shows the plan, and approves its hash only if the answer is yes")
  void restore(String answer, String lastLine, int approvals) throws Exception {
    Files.writeString(directory.resolve("answer"), answer + "\n");
    kubectl(
        """
        case $1 in
          create) cat >created; echo etcdrestore/demo-x ;;
          get) echo x >>looks; case $(wc -l <looks) in
            1) echo 'Checking: fetching' ;;
            2 | 3) echo 'AwaitingApproval: It discards 7. To approve that, annotate with key=0a1b' ;;
            *) echo 'Succeeded: went back' ;;
          esac ;;
        esac
        """);

    assertThat(run("restore demo --at 2026-12-23T10:14:07+01:00 -n etcd <answer"))
        .startsWith("Checking: fetching\n\nIt discards 7.\n")
        .endsWith(lastLine + "\nexit code 0");
    assertThat(calls())
        .filteredOn(call -> call.startsWith("annotate"))
        .hasSize(approvals)
        .allMatch(call -> call.endsWith(" demo operator.etcd.io/approve-recovery=0a1b -n etcd"));
    assertThat(askedTime()).isEqualTo("2026-12-23T10:14:07+01:00");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "-n etcd | needs one of --at, --ago and --revision",
        "--revision=7 --at 2026-12-23T09:14:07Z | needs one of --at, --ago and --revision",
        "--at yesterday | --at must be a time with a zone",
        "-n etcd --at | --at must be a time with a zone",
        "--revision 7 --prefix '' | --prefix must not be empty",
        "--revision 7 --prefix | --prefix must not be empty",
        "--revision 7 --into /a/ | --into and --mode need --prefix",
        "--revision 7 --prefix /a/ --prefix /b/ | takes one --prefix",
        "--revision 7 --prefix /a/ --mode All | --mode must be Missing, Changed or Exact",
        "--ago 10 | --ago must be a duration",
        "--ago -5m | --ago must be a duration",
        "--ago | --ago must be a duration",
        "--ago 5m --revision 7 | needs one of",
        "--revision 0 | --revision must be 1 or more"
      })
  @DisplayName("restore creates nothing without exactly one valid moment")
  void restoreMisused(String options, String complaint) throws Exception {
    kubectl("");

    assertThat(run("restore demo " + options)).contains(complaint).endsWith("exit code 2");
    assertThat(directory.resolve("calls")).doesNotExist();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "cat; echo \" $@\", (?s).*the table.exit code 0",
    "echo no bucket >&2; exit 3, (?s).*pods/exec..no bucket.exit code 1",
    "exit 1, (?s).*no pod of the operator answered.*exit code 1"
  })
  @DisplayName("backups asks the pods of an earlier operator, which keeps no template")
  void earlierOperator(String answer, String output) throws Exception {
    kubectl(
        """
        case "$*" in
          *'--output json') echo '{the cluster}' ;;
          'get etcdclusters'*) echo etcd uid 1 yes ;;
          'get pods'*) echo dead=image:1 alive=image:2 ;;
          'exec --stdin pod/dead'*) exit 1 ;;
          exec*) %s ;;
          create*) grep -q 'OperatorMain listing-pod image:2' && echo pod/demo-backups-x ;;
          'get pod/'*) echo Succeeded//0 ;;
          logs*) echo 'the table' ;;
        esac
        """
            .formatted(answer));

    assertThat(run("backups demo -n etcd")).matches(output);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "demo",
        "explain",
        "explain -n etcd demo",
        "backup",
        "backups -n etcd",
        "report"
      })
  @DisplayName("says how to call it")
  void misused(String arguments) throws Exception {
    assertThat(run(arguments)).startsWith("usage: ").endsWith("exit code 2");
  }

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "/typed-times.txt", delimiter = '|')
  @DisplayName("restore takes the times that the definition and the operator take")
  void times(String typed, Instant meant) throws Exception {
    kubectl("cat >created; exit 1");

    String said = run("restore demo --at '%s'".formatted(typed));

    if (meant == null) {
      assertThat(said).contains("name several zones").endsWith("exit code 2");
    } else {
      assertThat(askedTime()).isEqualTo(typed);
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"10m, PT10M", "1d2h08m09s, P1DT2H8M9S"})
  @DisplayName("restore shows the time that it makes of --ago, and asks for that")
  void ago(String typed, Duration meant) throws Exception {
    kubectl("cat >created; exit 1");
    Instant before = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    String said = run("restore demo --ago " + typed);

    assertThat(said).startsWith(typed + " ago was " + askedTime());
    assertThat(Instant.parse(askedTime()).plus(meant)).isBetween(before, Instant.now());
  }

  @Test
  @DisplayName(
      "restore asks for keys with another kind than for the whole cluster, whatever characters the prefix has")
  void prefix() throws Exception {
    kubectl("cat >created; exit 1");

    run("restore demo --prefix '/a \"b\\n%s/' --revision 7 --into=/c/ --mode Exact");

    String created = Files.readString(directory.resolve("created"));
    assertThat(created).contains("\"kind\": \"EtcdKeyRestore\"");
    assertThat(Serialization.unmarshal(created, EtcdKeyRestore.class).getSpec())
        .extracting("prefix", "revision", "into", "mode")
        .containsExactly("/a \"b\\n%s/", 7L, "/c/", "Exact");
  }

  @Test
  @DisplayName(
      "history asks its pod by exec, so that no object and no log has a name, and deletes the pod")
  void history() throws Exception {
    kubectl(
        """
        case $1/$2 in
          get/etcdclusters*) echo etcd uid 1 yes ;;
          get/podtemplates) echo 'uid/1 "spec": {}' ;;
          create/*) cat >created; echo pod/x ;;
          get/pod/x) echo Running/now/ ;;
          exec/*) echo rows ;;
        esac
        """);

    assertThat(run("history demo --since 2h")).contains("needs one of --prefix and --key");
    assertThat(run("history demo --key '/a b' --since 2h")).isEqualTo("rows\nexit code 0");
    assertThat(calls())
        .anyMatch(call -> call.matches("exec pod/x .* key-history key 2f612062 20.*Z"))
        .endsWith("delete pod/x --namespace etcd --wait=false");
    assertThat(directory.resolve("created")).content().doesNotContain("2f612062", "/a b");
  }

  private String askedTime() throws IOException {
    return Serialization.unmarshal(
            Files.readString(directory.resolve("created")), EtcdRestore.class)
        .getSpec()
        .at;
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
