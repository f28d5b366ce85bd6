package dev.requorum.core.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.database.Quota;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.restore.KeyRestoreAnswer.Act;
import dev.requorum.core.restore.RestoreAnswer.Phase;
import dev.requorum.ports.Copy;
import dev.requorum.ports.keys.KeyPlan;
import dev.requorum.ports.keys.KeyPod;
import dev.requorum.ports.keys.KeyProgress;
import dev.requorum.ports.keys.KeyReport;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.task.Moment;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

@Label("A human gets the keys of one prefix back")
class KeyRestoreProperties extends KeyRestoreFixture {
  @Example
  @Tag("B09")
  @Label("The plan has counts, and the result names the revision before it")
  void words() {
    assertThat(KeyRestores.decide(planned()).message())
        .startsWith(
            "The prefix had 31,207 keys at revision 20 of 2026-01-31T12:00:00Z. 31,190 keys come back. 14 were written since, and stay as they are. 3 had or have leases, and are left out. To approve");
    assertAnswer(
        with(begun(), new KeyPod.Planned(new KeyReport(PLAN, new KeyProgress(31_189, 1, 44)))),
        Phase.SUCCEEDED,
        Act.CLEAN_UP,
        "Wrote 31,189 of 31,190 keys. 1 was changed after the plan, and stays as it is. The revision before the restore is 44");
  }

  @Property
  @Tag("B09")
  @Label(
      "A pod may write only with the approval of this request and this plan, with a quorum, and if the cluster was not rebuilt since. The record says so first")
  void approval(
      @ForAll boolean approved,
      @ForAll boolean sameRequest,
      @ForAll boolean samePlan,
      @ForAll boolean quorum,
      @ForAll boolean rebuilt) {
    var seen =
        with(
            approved ? approved() : planned(),
            report(Copy.with(PLAN, "comparedAt", samePlan ? 40L : 41L), 0));
    seen =
        in(
            Copy.with(seen, "id", sameRequest ? "id" : "other"),
            (rebuilt ? REBUILT : HEALTHY) + (quorum ? "" : "; lost"));

    KeyRestoreAnswer answer = KeyRestores.decide(seen);

    assertThat(answer.act() == Act.LET_WRITE)
        .isEqualTo(approved && sameRequest && samePlan && quorum && !rebuilt)
        .isEqualTo(answer.record().begun().isPresent());
  }

  @Example
  @Tag("B09")
  @Label("A rebuild voids the plan. If keys may have been written, the request fails and says so")
  void rebuild() {
    Look lost = Look.of(HEALTHY + "; lost");
    assertAnswer(
        Copy.with(begun(), "turn", lost.turn(Recorded.rebuilding(lost, Step.FENCE, 2))),
        Phase.RUNNING,
        Act.DISCARD,
        "rebuilt");
    assertAnswer(in(approved(), REBUILT), Phase.PENDING, Act.DISCARD, "rebuilt");
    assertAnswer(
        in(begun(), REBUILT), Phase.FAILED, Act.CLEAN_UP, "Wrote at least 0 of 31,190 keys");
    assertAnswer(
        Copy.with(begun(), "clusterUid", "another"), Phase.FAILED, Act.CLEAN_UP, "rebuilt");
  }

  @Property
  @Tag("B09")
  @Label(
      "A pod that dies is replaced, and the next one goes on with the approved plan only. Ten in a row without a write end the request")
  void deaths(@ForAll boolean writes) {
    var seen = Copy.with(begun(), "approval", Optional.empty());
    for (int i = 1; i < 10; i++) {
      seen = after(with(seen, new KeyPod.Died("evicted")));
      assertAnswer(Copy.with(seen, "pod", Optional.empty()), Phase.RUNNING, Act.START, "Starting");
      seen = after(with(seen, report(PLAN, writes ? i : 0)));
      assertAnswer(seen, Phase.RUNNING, Act.LET_WRITE, "Wrote");
    }

    assertAnswer(
        with(seen, report(Copy.with(PLAN, "comparedAt", 41L), 0)),
        writes ? Phase.RUNNING : Phase.FAILED,
        writes ? Act.DISCARD : Act.CLEAN_UP,
        "another plan");
  }

  @Example
  @Tag("B09")
  @Label(
      "Nothing is written without room in the quota, without a quorum, for a prefix that had no keys or a moment that is not stored, or after an hour")
  void refusals() {
    var withoutPod = Copy.with(approved(), "pod", Optional.empty());
    assertAnswer(in(withoutPod, HEALTHY + "; lost"), Phase.PENDING, Act.NONE, "quorum");
    Map.of(
            "too much for the quota of 6 MiB", Copy.with(approved(), "quota", new Quota(6 << 20)),
            "had 0 keys",
                with(
                    approved(),
                    report(Copy.with(PLAN, "keys", new KeyPlan.Counts(0, 0, 0, 0, 0, 0, 0, 0)), 0)),
            "not stored", with(approved(), new KeyPod.Refused("not stored")),
            "in the future",
                Copy.with(
                    withoutPod,
                    "moment",
                    new Moment(Optional.of(Look.AT.plusSeconds(61)), OptionalLong.empty())),
            "does not start (no node)",
                in(with(approved(), new KeyPod.Starting(Optional.of("no node"))), "after 180 s"),
            "within an hour", in(approved(), "after 3600 s"))
        .forEach(
            (why, seen) ->
                assertAnswer(seen, Phase.FAILED, Act.CLEAN_UP, "Nothing was written", why));
  }
}
