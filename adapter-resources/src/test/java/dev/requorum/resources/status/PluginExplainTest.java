package dev.requorum.resources.status;

import static dev.requorum.resources.world.OperatorWorld.patchStatus;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.engine.Turn;
import dev.requorum.fabric8.Fabric8RecoveryRecords;
import dev.requorum.fabric8.controlplane.Kubectl;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.SampleRecords;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.world.OnCall;
import dev.requorum.resources.world.TestCluster;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No operator runs. The test makes its writes, and stops between them. */
@DisplayName("kubectl requorum explain, for a user who may only get the EtcdCluster,")
class PluginExplainTest {

  private static final String HASH = "0123456789abcdef";

  private final TestCluster cluster = new TestCluster("demo");
  private final KubernetesClient client = cluster.world().admin();
  private OnCall user;

  @BeforeEach
  void create(@TempDir Path home) throws IOException {
    cluster.create("");
    user = new OnCall(home, cluster);
  }

  @Test
  @DisplayName("prints the words of the operator, and their age")
  void words() throws Exception {
    assertThat(explain())
        .contains("no operator has observed this cluster yet", "It is unknown when");

    List<Turn> turns =
        List.of(
            States.CALM.turn,
            States.DATABASE_FULL.turn,
            States.AWAITING_APPROVAL.turn,
            States.SCALING_OUT.turn,
            Turns.healthy().record(SampleRecords.fromDisks()).turn(),
            Turns.healthy()
                .record(twoLosses())
                .waiting(Reason.MEMBER_UNHEALTHY, "100 % \"quota…\" \\n $HOME")
                .turn());
    for (Turn turn : turns) {
      play(turn);
      assertThat(explain())
          .startsWith(Explanation.of(cluster.get(), StatusReport.of(turn).facts()) + "Age ")
          .containsPattern("last wrote the status \\d+ (s|min) ago, at 20")
          .contains("does not tell whether it runs")
          .doesNotContain("manifest has changed");
    }

    cluster.edit(it -> it.getSpec().size = 5);
    assertThat(explain()).contains("The manifest has changed since the operator saw it");
  }

  @Test
  @DisplayName(
      "shows no void plan and no acknowledged loss if the operator died between two writes")
  void betweenTwoWrites() throws Exception {
    play(States.AWAITING_APPROVAL.turn);
    patchStatus(
        cluster.object(EtcdCluster.class, ""),
        "recovery: {plan: {hash: fedcba}, reason: AwaitingApproval, message: 'with approve-recovery=fedcba'}");
    assertThat(explain())
        .doesNotContain(HASH)
        .contains("approve-recovery=fedcba", "The status has changed since");

    store(SampleRecords.rebuilding());
    assertThat(explain()).doesNotContain(HASH).contains("Recovery   Rebuilding");

    play(States.REBUILDING.turn);
    store(SampleRecords.scalingOut());
    assertThat(explain())
        .contains("Incident i-20260131-120000: writes after revision 41 may be lost");

    play(States.SCALING_OUT.turn);
    patchStatus(
        cluster.object(EtcdCluster.class, ""),
        "recovery: {acknowledgedAt: '%s'}".formatted(Turns.AT));
    assertThat(explain()).doesNotContain("i-20260131-120000");
  }

  @Test
  @DisplayName("shows the conditions that an earlier release wrote")
  void earlierRelease() throws Exception {
    play(States.CALM.turn);
    var calm = cluster.get().getStatus().explanation;
    play(States.ONE_MEMBER_DOWN.turn);
    cluster
        .object(EtcdCluster.class, "")
        .editStatus(
            it -> {
              it.getStatus().explanation = calm;
              return it;
            });
    assertThat(explain())
        .contains("2 of 3 voters answer", "Members    demo-1 is down", "Operator   MemberUnhealthy")
        .doesNotContain("AsDesired");

    play(States.AWAITING_APPROVAL.turn);
    patchStatus(cluster.object(EtcdCluster.class, ""), "explanation: null");
    assertThat(explain())
        .startsWith("Available  False since")
        .contains("approve-recovery=" + HASH, "is of an earlier release");
  }

  @Test
  @DisplayName("says whether an operator runs, once the user may get its Lease")
  void lease() throws Exception {
    play(States.CALM.turn);
    user.may("get", "leases");
    cluster
        .world()
        .add(cluster.namespace(), Lease.class, "requorum", renewed(Duration.ofDays(400)));
    assertThat(explain()).contains("No operator seems to run", "last renewed 400 days ago");

    // A time in the future stays recent, however slow this test is.
    Kubectl.patch(
        client.leases().inNamespace(cluster.namespace()).withName("requorum"),
        renewed(Duration.ofHours(-1)));
    assertThat(explain()).contains("An operator runs: it renewed its Lease 0 s ago");
  }

  private static String renewed(Duration ago) {
    var form =
        DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);
    return "spec: {holderIdentity: a, renewTime: '%s'}"
        .formatted(form.format(Instant.now().minus(ago)));
  }

  @Test
  @DisplayName(
      "says what a log that is behind would lose, and status says it before a failed backup")
  void logBehind(@TempDir Path home) throws Exception {
    TestCluster logged = new TestCluster("logged");
    logged.create(
        "backup: {continuous: {}, destination: {provider: s3, secretRef: {name: s3}, s3: {bucket: etcd}}}");
    StatusReport report =
        Turns.healthy()
            .report()
            .set(Finding.Type.BACKED_UP.is(true, Reason.BACKUP_FAILED, "It failed"))
            .set(Finding.Type.LOG_CURRENT.is(false, Reason.LOG_BEHIND, "90 seconds"));
    new StatusWriter(client, (about, event) -> {}, () -> Turns.AT).write(logged.get(), report);
    user = new OnCall(home, logged);
    user.may("list", "etcdclusters");

    assertThat(explain()).contains("Log        90 seconds", "goes on by itself");
    assertThat(user.runs("status").result()).containsPattern("! .* LogBehind +90 seconds");
  }

  private static RecoveryRecord twoLosses() {
    Incident last = SampleRecords.scalingOut().incident().orElseThrow();
    return SampleRecords.scalingOut().withHistory(List.of(Copy.with(last, "id", "i-before")));
  }

  /** Writes as a round does: it reads the cluster, stores the record, and then writes the rest. */
  private void play(Turn turn) {
    EtcdCluster read = cluster.get();
    store(turn.record());
    new StatusWriter(client, (about, event) -> {}, () -> Turns.AT)
        .write(read, StatusReport.of(turn));
  }

  private void store(RecoveryRecord record) {
    var records = new Fabric8RecoveryRecords(client);
    var ref = cluster.get().ref();
    assertThat(records.store(ref, record, records.load(ref).version())).isPresent();
  }

  private String explain() throws Exception {
    return user.runs("explain").result();
  }
}
