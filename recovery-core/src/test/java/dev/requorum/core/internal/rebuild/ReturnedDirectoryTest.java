package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.model.Expected.assertStep;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.account.Revisions;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S06")
@DisplayName("S06: the volume of demo-2 was reported lost with its new directory, and is back")
class ReturnedDirectoryTest {

  private static final String ALL_STOPPED = "3 voters; no leader; 0 1 2 no pod; pods 2 to 1";
  private static final String OTHERS_GONE = "3 voters; lost; 2 no pod; pods 2 to 1";

  /** The first column says what had become of the other voters when the rebuild began. */
  @Table(
      """
      # all members are stopped, and pointed to the directory. Then the report is withdrawn
      0 1 gone | 0 1 gone; 2 down                     | Resize [2, 2)       | STOPPING
      0 1 gone | 0 1 gone; 2 pod waits; 2 silent; pods 2 to 1 | wait        | STOPPING
      0 1 gone | 0 1 new volume; 0 1 claim marked for: i-1-1; 0 1 2 no pod; pods 2 to 1 | WriteInitialCluster | ADOPTING
      0 1 gone | 0 1 gone; 2 no pod; members use: i-1-1 | CallOff           | ADOPTING
      # a majority with former data may have served since
      0 1 down | 0 1 2 no pod; pods 2 to 1            | block | AWAITING_APPROVAL | ...put it aside. To use it, ...
      0 1 down | 0 1 gone; 2 no pod; pods 2 to 1      | block | AWAITING_APPROVAL
      0 1 gone | 0 gone; 1 2 no pod; pods 2 to 1      | block | AWAITING_APPROVAL
      # that includes a volume that may have come back and gone again
      0 1 gone | 0 1 gone; 2 no pod; pods 2 to 1      | block | AWAITING_APPROVAL
      0 1 gone | 0 1 new volume; 0 1 2 no pod; pods 2 to 1 | block | AWAITING_APPROVAL
      0 1 gone | 0 1 claim marked for: i-1-1; 0 1 2 no pod; pods 2 to 1 | block | AWAITING_APPROVAL
      # but a volume that had only a backup is none of these
      0 1 2 gone | 0 new volume; 0 claim marked for: i-1-1; 0 1 2 no pod; pods 2 to 1 | WriteInitialCluster | ADOPTING
      # it is put aside
      0 1 down | 0 1 no pod; 2 gone; pods 2 to 1; called off | Resize [0, 3) | RESIZING
      """)
  void next(String before, String now, String act, Reason reason, String message) {
    Decision decision = Look.of("3 voters; no leader; " + now).decide(lostDirectory(before));

    assertStep(decision, act, reason, message);
  }

  @Test
  @DisplayName("an approval holds until the members have been started again")
  void approved() {
    RecoveryRecord record = lostDirectory("0 1 down");
    String message = Look.of(ALL_STOPPED).decide(record).message();
    String approved = ALL_STOPPED + "; approved: " + message.substring(message.indexOf('=') + 1);

    assertStep(Look.of(approved).decide(record), "WriteInitialCluster", Reason.ADOPTING, null);
    assertStep(
        Look.of(approved + "; generation 99").decide(record),
        "block",
        Reason.AWAITING_APPROVAL,
        null);
  }

  @Test
  @DisplayName("a later restore begins above its revisions, also after former data has gone on")
  void bump() {
    Incident lost = lostDirectory("0 1 gone").incident().orElseThrow();
    RecoveryRecord healed = Look.of(OTHERS_GONE).record().withHistory(List.of(lost));

    assertThat(Revisions.revisionBump(45, healed, Recorded.BUMP))
        .isEqualTo(40 + 2 * Recorded.BUMP - 45);
  }

  @Test
  @DisplayName("its claim stays until that loss is acknowledged, although it has no marks")
  void kept() {
    Incident lost = lostDirectory("0 1 gone").incident().orElseThrow();
    Look back = Look.of("2 voters; size 3; 2 own volume; 2 volume bound again");
    Look fresh = Look.of("2 voters; size 3; 2 new volume");
    RecoveryRecord reported = back.record().withHistory(List.of(lost));

    assertStep(back.decide(reported), "wait", Reason.VOLUME_KEPT, null);
    assertStep(back.decide(back.record()), "DiscardVolume", Reason.DISCARDING_VOLUME, null);
    assertStep(fresh.decide(reported), "DiscardVolume", Reason.DISCARDING_VOLUME, null);
  }

  @Test
  @DisplayName("while it is lost, any silent node holds up the next rebuild")
  void anySilentNode() {
    Incident lost = lostDirectory("0 1 down").incident().orElseThrow();
    Look look = Look.of("3 voters; no leader; 1 2 gone; 4 node silent");
    RecoveryRecord overdue = Recorded.overdue(look);

    assertStep(look.decide(overdue), "wait", Reason.RECOVERY_STARTED, null);
    assertStep(
        look.decide(overdue.withHistory(List.of(lost))),
        "block",
        Reason.MEMBER_UNREACHABLE,
        "...the rebuilt demo-2 may be alive...node-4...");
  }

  @Test
  @DisplayName("if the directory is damaged instead, demo-2 is stopped only while its node reports")
  void damaged() {
    RecoveryRecord record = Recorded.trying(lostDirectory("0 1 down"), RestoreTry::asUnusable);
    Look look = Look.of("3 voters; lost; 2 down; pods 2 to 2; members use: i-1-1; called off");

    assertStep(look.decide(record), "Resize [2, 2)", Reason.STOPPING, null);
    assertStep(look.but("2 node silent").decide(record), "block", Reason.MEMBER_UNREACHABLE, null);
    assertStep(look.but("NODES hidden").decide(record), "block", Reason.EVIDENCE_INCOMPLETE, null);
  }

  private static RecoveryRecord lostDirectory(String others) {
    RecoveryRecord abandoned =
        Recorded.rebuilding(
            Look.of("3 voters; no leader; " + others),
            Step.ABANDON,
            Recorded.plan(Strategy.RESTORE, 2),
            1);
    return Recorded.but(
        abandoned, "dataLoss", Optional.of(new DataLoss(Look.id(2), 40, 0, Look.AT, "lost")));
  }
}
