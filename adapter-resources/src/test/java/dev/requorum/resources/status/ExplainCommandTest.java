package dev.requorum.resources.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.status.RecoveryStatusMapper;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecordNotKept;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.SampleRecords;
import dev.requorum.ports.record.TopUp;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.TlsSpec;
import dev.requorum.resources.validation.SampleClusters;
import dev.requorum.resources.world.OperatorWorld;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("What people read of a cluster")
class ExplainCommandTest {

  private final EtcdCluster cluster = SampleClusters.cluster("");
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  /** Of later states, only the conditions that differ from those of the first one. */
  @Test
  @Tag("O01")
  @Tag("S08")
  @DisplayName("in each state, in the conditions and from kubectl requorum explain, is states.txt")
  void states() throws IOException {
    StringBuilder page = new StringBuilder();
    for (States state : States.values()) {
      page.append("== %s%n".formatted(state));
      for (Finding one : TurnConditions.of(state.turn)) {
        if (state == States.CALM || !TurnConditions.of(States.CALM.turn).contains(one)) {
          page.append("%s=%s ".formatted(one.type().word(), one.truth().word()));
          page.append("%s: %s%n".formatted(one.reason().word(), one.message()));
        }
      }
      page.append("%n%s%n".formatted(explain(StatusReport.of(state.turn))));
    }
    Path now =
        Files.writeString(OperatorWorld.repository("adapter-resources/target/states.txt"), page);
    assertThat(OperatorWorld.repository("adapter-resources/src/test/resources/states.txt"))
        .as("read %s aloud; if it is right, copy it", now)
        .hasSameTextualContentAs(now);
  }

  @Test
  @DisplayName("says so if no operator has observed the cluster")
  void unobserved() {
    assertThat(explain(Serialization.asJson(cluster), 0))
        .contains("no operator has observed this cluster yet", "watches namespace test");
  }

  @Test
  @DisplayName("says that a certificate has expired, and how to free a full database over TLS")
  void tls() {
    cluster.getSpec().tls = new TlsSpec();
    var expired = Finding.Type.CERTIFICATES_VALID.is(false, Reason.CERTIFICATE_EXPIRED, "100 %");
    assertThat(explain(StatusReport.of(States.DATABASE_FULL.turn).set(expired)))
        .contains("TLS        100 %", "To do      The operator renews them")
        .contains(
            "get pod demo-0 -o yaml | grep -q ETCDCTL_CERT || echo --endpoints=https://localhost:2379");
  }

  @Test
  @DisplayName("says which URLs clients can use during a move to TLS, whatever the words are")
  void moveToTls() {
    var valid =
        Optional.of(
            Finding.Type.CERTIFICATES_VALID.is(
                true, Reason.CERTIFICATES_VALID, "Valid, see http://ca."));

    assertThat(explain(StatusReport.of(States.CALM.turn, valid, Optional.of("Use both."))))
        .contains("TLS        Valid, see http://ca. Use both.");
    assertThat(explain(StatusReport.of(States.CALM.turn, valid, Optional.empty())))
        .doesNotContain("TLS");
  }

  @Test
  @DisplayName("says why a backup is not used, during the rebuild and in its account")
  void unusableBackup() {
    RecoveryRecord rebuilding = SampleRecords.fromEarlierBackup();
    Incident rebuilt =
        Copy.with(
            rebuilding.incident().orElseThrow(),
            "dataLoss",
            SampleRecords.scalingOut().incident().orElseThrow().dataLoss());
    String why = "could not be restored: it was damaged after it was stored";

    assertThat(explain(Turns.lost(rebuilding).report())).containsOnlyOnce(why);
    assertThat(explain(Turns.lost(rebuilding.withIncident(Optional.of(rebuilt))).report()))
        .containsOnlyOnce(why)
        .containsSubsequence("was rebuilt from the backup", why);
  }

  @Test
  @DisplayName("claims nothing as kept of a rebuild that lost its new directory")
  void lostDirectory() {
    RecoveryRecord record = SampleRecords.lostDirectory();

    assertThat(explain(Turns.healthy().record(record).report()))
        .contains("acknowledge-data-loss=" + record.history().get(0).id())
        .doesNotContain("Everything up to revision");
  }

  @Test
  @DisplayName("says why a plan omits the log, and how to keep the log or approve the plan")
  void omittedLog() {
    RecoveryRecord record = SampleRecords.fromEarlierBackup();
    Incident incident = record.incident().orElseThrow();
    var log = new TopUp("first/", 99, Optional.of("OOMKilled"));
    var tried = new RestoreTry(3, OptionalLong.empty(), true).toppingUp(Optional.of(log));
    incident =
        Copy.with(
            incident,
            "commitment",
            incident.commitment().map(one -> Copy.with(one, "restore", Optional.of(tried))));
    incident =
        Copy.with(
            incident,
            "progress",
            Copy.with(incident.progress(), "reason", Reason.AWAITING_APPROVAL));

    assertThat(
            explain(
                Turns.lost(record.withIncident(Optional.of(incident)))
                    .blocked(Reason.AWAITING_APPROVAL, "It failed")
                    .report()))
        .containsSubsequence(
            "The backup could not be restored with its log: OOMKilled",
            "PersistentVolume pvc-7a2e may have later writes",
            "delete the restore pod",
            "approve-recovery=" + incident.plan().orElseThrow().hash());
  }

  @Test
  @DisplayName("shows the latest loss that is not acknowledged, and counts the others")
  void manyLosses() {
    RecoveryRecord record = SampleRecords.scalingOut();
    Incident latest = record.incident().orElseThrow();
    record =
        record.withHistory(
            List.of(Copy.with(latest, "id", "first"), Copy.with(latest, "id", "second")));

    assertThat(explain(Turns.lost(record).report()))
        .containsOnlyOnce("was rebuilt from")
        .contains("not acknowledged: 2", "acknowledge-data-loss=" + latest.id());
  }

  @Test
  @DisplayName("speaks of one lost revision in the singular")
  void oneRevision() {
    RecoveryRecord record = SampleRecords.scalingOut();
    Incident incident = record.incident().orElseThrow();
    var ofOne = incident.dataLoss().map(loss -> Copy.with(loss, "lostAtLeast", 1L));
    record = record.withIncident(Optional.of(Copy.with(incident, "dataLoss", ofOne)));

    assertThat(explain(Turns.lost(record).report())).contains("At least 1 later revision is lost.");
  }

  @Test
  @DisplayName("says to apply the new definition if the old one drops a part of the record")
  void outdatedDefinition() {
    var dropped = new RecordNotKept("write status.recovery", "a part is missing");
    cluster.setStatus(new NextStatus(cluster, StatusReport.notObserved(dropped), Turns.AT).make());

    assertThat(cluster.condition("RecoveryBlocked").map(Condition::getStatus)).contains("True");
    assertThat(explain(Serialization.asJson(cluster), 0))
        .contains("DefinitionOutdated", "Apply the definition of this release");
  }

  @Test
  @DisplayName("has no plan that is void, though a condition still has it")
  void voidPlan() {
    explain(StatusReport.of(States.AWAITING_APPROVAL.turn));
    cluster.getStatus().recovery = RecoveryStatusMapper.toStatus(SampleRecords.rebuilding());
    assertThat(explain(Serialization.asJson(cluster), 0))
        .contains("Operator ")
        .doesNotContain("approve");

    cluster.getStatus().recovery = RecoveryStatusMapper.toStatus(SampleRecords.steady());
    var withoutTurn = StatusReport.leftAlone(Reason.INVALID_SPEC, "spec.size");
    assertThat(new NextStatus(cluster, withoutTurn, Turns.AT).make().explanation.text)
        .contains("InvalidSpec: spec.size")
        .doesNotContain("approve");
  }

  @Test
  @DisplayName("asks to approve a replacement, and not the plan of the rebuild before it")
  void replacement() {
    String ask =
        "To replace it, annotate the EtcdCluster with %s=abc"
            .formatted(EtcdCluster.APPROVE_RECOVERY);
    Turns turn = Turns.healthy().record(SampleRecords.scalingOut());

    assertThat(explain(turn.blocked(Reason.AWAITING_APPROVAL, ask).report()))
        .contains(ask)
        .doesNotContain("0123456789abcdef");
  }

  @Test
  @DisplayName("says why a rebuild from a disk needs an approval, whatever the doubt is")
  void doubt() {
    String ask =
        "demo-0 has a former volume again. Set %s=0123456789abcdef"
            .formatted(EtcdCluster.APPROVE_RECOVERY);

    assertThat(explainRebuildThatAsks(ask)).containsSubsequence(ask, "approve the plan");
  }

  @Test
  @DisplayName(
      "does not offer the hash of the plan if a lost directory that is back needs another one")
  void otherHash() {
    String ask = "To use it, set %s=abc".formatted(EtcdCluster.APPROVE_RECOVERY);

    RecoveryRecord record = SampleRecords.lostDirectory();
    Incident lost = record.history().get(0);
    Turns turn = Turns.lost(record.withHistory(List.of()).withIncident(Optional.of(lost)));

    assertThat(explain(turn.blocked(Reason.AWAITING_APPROVAL, ask).report()))
        .contains(ask)
        .doesNotContain(lost.plan().orElseThrow().hash());
  }

  private String explainRebuildThatAsks(String message) {
    RecoveryRecord record = SampleRecords.rebuilding();
    Incident incident = record.incident().orElseThrow();
    var asking = Copy.with(incident.progress(), "reason", Reason.AWAITING_APPROVAL);
    Turns turn =
        Turns.lost(record.withIncident(Optional.of(Copy.with(incident, "progress", asking))));
    return explain(turn.blocked(Reason.AWAITING_APPROVAL, message).report());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{", "null", "just words", "{\"status\": {\"conditions\": 1}}"})
  @DisplayName("is one line if the input is not an EtcdCluster")
  void noCluster(String input) {
    assertThat(explain(input, 1)).isEmpty();
    assertThat(err.toString(UTF_8)).startsWith("explain: ").hasLineCount(1);
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("of a reason is its row in docs/reasons.md, which makes sense by itself")
  void reasons(Reason reason) {
    assertThat(OperatorWorld.read("docs/reasons.md"))
        .containsPattern("\n\\| `%s` \\| [^|]+ \\| [^|]*\\|\n".formatted(reason.word()));
    assertThat(Advice.toDo(reason.word())).doesNotContain("`", "*", "](", "see above", "see below");
  }

  private String explain(StatusReport report) {
    cluster.getMetadata().setNamespace("etcd");
    cluster.setStatus(new NextStatus(cluster, report, Turns.AT).make());
    cluster.getStatus().recovery = RecoveryStatusMapper.toStatus(report.turn.get().record());
    return explain(Serialization.asJson(cluster), 0);
  }

  private String explain(String input, int exitCode) {
    var in = new ByteArrayInputStream(input.getBytes(UTF_8));
    var out = new ByteArrayOutputStream();
    assertThat(ExplainCommand.run(in, new PrintStream(out), new PrintStream(err)))
        .isEqualTo(exitCode);
    return out.toString(UTF_8);
  }
}
