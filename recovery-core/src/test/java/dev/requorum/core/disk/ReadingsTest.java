package dev.requorum.core.disk;

import static dev.requorum.core.model.Expected.assertSays;
import static dev.requorum.ports.Copy.with;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.disk.ReadOrder;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("D01")
@DisplayName("The disks that are read")
class ReadingsTest {
  private static final String STOPPED = "no leader; 0 1 2 no pod; pods 2 to 1; ";
  private static final RecoveryPlan PLAN = Recorded.plan(Strategy.RESTORE, 2);

  @Table(
      """
      1 crashed once      | demo-1 on node-1 thoroughly
      1 ImagePullBackOff  | demo-1 on node-1 thoroughly
      1 pod waits         | none
      1 ContainerCreating | none
      1 restarted         | none
      1 no pod            | none
      """)
  @DisplayName("with a quorum: that of demo-1, which is down, once its etcd has failed to start")
  void down(String given, String due) {
    Look look = Look.of("1 down; " + given);

    assertSays(due(look, look.record()), due);
  }

  @Table(
      """
      1 being read
      1 reading failed
      never healthy
      one claim for all
      no StatefulSet
      # something cannot be read
      readings unknown
      NODES hidden
      VOLUMES hidden
      # its volume is not there, or cannot be mounted
      1 new volume
      1 no volume
      1 claim doomed
      1 volume NO_NODE
      1 node silent
      # its pod has no node, or is about to leave it
      1 pod unbound
      1 pod ends
      1 node off
      1 pod on node-0; 0 node silent
      # it may crash on another directory than the one on record
      members use: i-1-1
      unsealed
      """)
  @DisplayName("not that of a member that has crashed, if")
  void notRead(String given) {
    Look look = Look.of("1 down; 1 crashed once; " + given);

    assertSays(due(look, look.record()), "none");
  }

  @Table(
      """
      lost                                                   | demo-2 on node-2
      no leader; 0 gone; 1 down; 1 crashed once; 2 restarted | demo-1 on node-1 thoroughly, demo-2 on node-2
      # not one that may be alive unseen, a learner, or any while the loss is not certain
      5 voters; lost; 2 gone; 3 silent; 3 pod runs | demo-4 on node-4
      3 a learner; on record; lost                 | demo-2 on node-2
      no leader; 0 gone                            | none
      """)
  @DisplayName("during a loss: also those of the voters that run")
  void ranked(Look look, String due) {
    assertSays(due(look, Recorded.overdue(look)), due);
    assertThat(due(look, look.record())).as("before it is recorded").doesNotContain("demo-2");
  }

  @Table(
      """
      restoring                                   | RESTORE | demo-0, demo-1, demo-2 on node-2
      restoring; 0 pod waits; 0 node off          | RESTORE | demo-0, demo-1, demo-2 on node-2
      restoring; 0 pod waits; 1 no volume         | RESTORE | demo-2 on node-2
      restoring; 1 a learner; on record; 1 no pod | RESTORE | demo-0, demo-2 on node-2
      # not before the restore pod, while a member may start, or after the point of no return
      sealed                 | RESTORE | none
      restoring; pods 2 to 2 | RESTORE | none
      restoring              | ADOPT   | none
      """)
  @DisplayName("behind the fence: those of all voters, the survivor's beside the restore pod")
  void behindTheFence(String given, Step step, String due) {
    Look look = Look.of(STOPPED + given);

    assertSays(due(look, Recorded.rebuilding(look, step, PLAN, 1)), due);
  }

  @Test
  @DisplayName("after the point of no return: the new directory of a survivor that has crashed")
  void newDirectory() {
    Look look = Look.of("lost; pods 2 to 2; 2 down; 2 crashed once; members use: i-1-1");

    assertThat(readings(look, Recorded.rebuilding(look, Step.ADOPT, PLAN, 1)).due())
        .extracting(ReadOrder::member, ReadOrder::directory)
        .containsExactly(tuple("demo-2", Optional.of("i-1-1")));
  }

  @Test
  @DisplayName("if the volumes cannot be one history: those of the members without a pod")
  void diverged() {
    Look look = Look.of(STOPPED + "1 pod waits; volumes of different moments");

    assertSays(due(look, look.record()), "demo-0 thoroughly, demo-2 thoroughly");
  }

  @Test
  @DisplayName("before a backup takes their place: thoroughly")
  void forABackup() {
    Look look = Look.of(STOPPED + "0 1 no volume; restoring");
    RecoveryPlan plan = with(PLAN, "backup", Optional.of(Recorded.backup(10)));

    assertSays(
        due(look, Recorded.rebuilding(look, Step.RESTORE, plan, 1)), "demo-2 on node-2 thoroughly");
  }

  @Test
  @DisplayName("each with its claim, the directory on record, and the member's stamp")
  void order() {
    Look look = Look.of("1 down; 1 crashed once; members use: i-0-1; directory on record: i-0-1");

    assertThat(readings(look, look.record()).due())
        .extracting(ReadOrder::volumeUid, ReadOrder::directory, ReadOrder::stamp)
        .containsExactly(
            tuple("claim-1", Optional.of("i-0-1"), DiskFixture.disks(look).stamp("demo-1")));
  }

  @Test
  @DisplayName("are not discarded while it is unknown whether their readings count")
  void kept() {
    Look look = DiskFixture.reading(Look.of("1 down"), 1, Optional.empty()).but("PODS hidden");

    assertThat(readings(look, look.record()).outdated()).isEmpty();
  }

  private static String due(Look look, RecoveryRecord record) {
    String all =
        readings(look, record).due().stream()
            .map(
                order ->
                    order.member()
                        + order.node().map(" on "::concat).orElse("")
                        + (order.thorough() ? " thoroughly" : ""))
            .collect(joining(", "));
    return all.isEmpty() ? "none" : all;
  }

  private static Readings readings(Look look, RecoveryRecord record) {
    return new Readings(new MemberDisks(look.seen(), record), look.assess());
  }
}
