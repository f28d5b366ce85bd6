package dev.requorum.core.internal.plan;

import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Decision;
import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.internal.incident.Incidents;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.model.Expected;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RestoreRequest;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.restore.RestorePoint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("B08")
@DisplayName("B08: the plan of a restore to revision 33, of a cluster at revision 40")
class RestorePlanTest {

  @Table(
      """
      restore approved                                | true
      restore approved; mode: NEVER                   | true
      restore approved; rebuilt 1 s ago               | true
      restore approved; 0 down; 1 leads               | true
      restore approved; after 600 s                   | true
      # its check is too old
      restore approved; after 601 s                   | false
      restore requested                               | false
      restore requested; approved: 0a1b2c             | false
      restore approved; requests unknown              | false
      restore approved; 2 unreachable                 | false
      """)
  @DisplayName("begins in any mode, but only if its hash is approved")
  void begins(Look look, boolean begins) {
    assertThat(look.decide(look.record()).next().ongoing().isPresent()).isEqualTo(begins);
  }

  @Table(
      """
      no leader                     | No quorum confirms the members
      never healthy; size 5         | No quorum confirms the members
      data in the pods              | The members do not have a claim each...
      NODES hidden                  | Kubernetes' objects cannot be read...
      2 silent                      | ...demo-2 may be alive...
      2 node silent                 | ...node-2 does not report...
      2 claim doomed                | ...is marked for deletion...
      2 volume MOUNTABLE; 2 cordoned | ...is cordoned...
      2 pod outdated                | The pod template has changed, and demo-2 does not run with it yet
      0 1 2 no volume               | No voter that answers has its claim
      """)
  @DisplayName("waits while a member might not stop, or not start again")
  void obstacles(Look look, String why) {
    Expected.assertSays(
        new RestorePlan(look.situation(), Recorded.point()).obstacle().orElseThrow(), why);
  }

  @Test
  @DisplayName("waits until another rebuild has ended")
  void anotherRebuild() {
    Look look = Look.of("3 voters");
    Situation growing = look.situation().with(Recorded.in(look, Phase.SCALING_OUT, 0));

    assertThat(RestorePlan.of(growing, Recorded.point()).obstacle())
        .contains("Another rebuild is under way, or the quorum is lost");
  }

  @Test
  @DisplayName("is recorded before anything is stopped, and announced as a restore, not as a loss")
  void recorded() {
    Look look = Look.of("restore approved; 0 1 2 at 3/60/50");

    Decision decision = look.decide(look.record());

    Expected.assertStep(
        decision,
        "wait",
        Reason.RESTORE_STARTED,
        "All members stop, and the cluster goes back to revision 33 of 2026-01-31T11:50:00Z, as undo asks");
    assertThat(decision.announcements())
        .map(Announcement::reason)
        .containsExactly(Reason.RESTORE_STARTED);
    assertThat(decision.next().attempts()).isOne();
    RecoveryPlan plan =
        decision.next().incidentOf(Recorded.REQUEST).flatMap(Incident::plan).orElseThrow();
    assertThat(plan.revisionBump()).isEqualTo(RecoveryPolicy.defaults().revisionBump() + 50 - 33);
    assertThat(plan.source()).isEqualTo("revision 33 of 2026-01-31T11:50:00Z");
    assertThat(Incidents.begunWithin(Duration.ofHours(1), decision.next(), Look.AT)).isEmpty();
  }

  @Table(
      """
      3 voters    | demo-1
      1 down      | demo-0
      1 no volume | demo-0
      """)
  @DisplayName(
      "uses the claim of the member on the node of the check, or else of the first that can")
  void member(Look look, String name) {
    assertThat(plan(look, Recorded.point()).plan().survivor().name()).isEqualTo(name);
  }

  @Test
  @DisplayName("keeps its hash while clients write, and counts what they wrote")
  void writes() {
    RestorePlan before = plan(Look.of("3 voters"), Recorded.point());
    RestorePlan after = plan(Look.of("1 at 3/60/50"), Recorded.point());

    assertThat(after.hash()).isEqualTo(before.hash());
    assertThat(List.of(before.discards(), after.discards())).containsExactly(7L, 17L);
  }

  @Test
  @DisplayName("has another hash for another request, cluster id, file or revision")
  void hash() {
    Look look = Look.of("3 voters");
    RestorePoint point = Recorded.point();

    assertThat(
            List.of(
                plan(look, point),
                plan(look, with(point, "request", new RestoreRequest("undo", "created-again"))),
                plan(look, with(point, "backup", with(point.backup(), "name", "demo/2"))),
                plan(look, with(point, "backup", with(point.backup(), "revision", 34L))),
                new RestorePlan(
                    look.situation()
                        .knowing(
                            with(look.lastKnown(), "clusterId", Optional.of(new ClusterId(2)))),
                    point)))
        .map(RestorePlan::hash)
        .doesNotHaveDuplicates();
  }

  @Test
  @DisplayName("does not begin again once the record has its incident")
  void once() {
    Look look = Look.of("restore approved");
    RecoveryRecord calledOff =
        Incidents.close(
            Recorded.rebuilding(look, Step.ABANDON, Recorded.requestedPlan(), 0),
            Look.AT,
            Duration.ofHours(1));

    assertThat(look.decide(calledOff).next().ongoing()).isEmpty();
  }

  @Table(
      """
      # to before the point of the first restore: also the 5 revisions up to that point
      28 | 12
      33 | 7
      # to a revision that the first restore has discarded
      38 | 7
      """)
  @DisplayName("after a restore from 40 to 33 and 7 more writes, a second one discards")
  void afterAnotherRestore(long revision, long discarded) {
    Look look = Look.of("0 1 2 at 3/50/1047");
    DataLoss first = with(new DataLoss(Look.id(2), 33, 0, Look.AT, ""), "revisionBump", 1007L);
    Incident done =
        with(
            with(Recorded.begun("i-0", Look.AT), "plan", Optional.of(Recorded.requestedPlan())),
            "dataLoss",
            Optional.of(first));
    RestorePoint point =
        with(Recorded.point(), "backup", with(Recorded.backup(10), "revision", revision));

    assertThat(
            RestorePlan.of(look.situation().with(look.record().withHistory(List.of(done))), point)
                .discards())
        .isEqualTo(discarded);
  }

  private static RestorePlan plan(Look look, RestorePoint point) {
    return RestorePlan.of(look.situation(), point);
  }
}
