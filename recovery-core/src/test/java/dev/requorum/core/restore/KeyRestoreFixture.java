package dev.requorum.core.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.database.Quota;
import dev.requorum.core.model.Look;
import dev.requorum.core.restore.KeyRestoreAnswer.Act;
import dev.requorum.core.restore.RestoreAnswer.Phase;
import dev.requorum.ports.Copy;
import dev.requorum.ports.keys.KeyPlan;
import dev.requorum.ports.keys.KeyPod;
import dev.requorum.ports.keys.KeyProgress;
import dev.requorum.ports.keys.KeyReport;
import dev.requorum.ports.task.Moment;
import java.util.Optional;
import java.util.OptionalLong;

/** A request for the keys of revision 20, at each stage from its plan to its first write. */
abstract class KeyRestoreFixture {
  static final String HEALTHY = "3 voters; on record";
  static final String REBUILT = HEALTHY + "; directory on record: i-1-1";
  static final KeyPlan PLAN =
      new KeyPlan(
          "demo/1",
          20,
          Look.AT,
          Optional.empty(),
          "c1",
          40,
          new KeyPlan.Counts(31_207, 31_190, 0, 0, 0, 14, 3, 0),
          1 << 20);

  static void assertAnswer(KeyRestoreObservation seen, Phase phase, Act act, String... words) {
    KeyRestoreAnswer answer = KeyRestores.decide(seen);
    assertThat(answer.message()).contains(words);
    assertThat(answer).extracting("phase", "act").containsExactly(phase, act);
  }

  static KeyRestoreObservation planned() {
    return with(
        new KeyRestoreObservation(
            "id",
            new Moment(Optional.empty(), OptionalLong.of(20)),
            Look.AT,
            KeyRestoreRecord.NEW,
            Optional.empty(),
            Optional.empty(),
            "uid",
            Quota.DEFAULT,
            Optional.empty(),
            Look.of(HEALTHY).turn()),
        report(PLAN, 0));
  }

  static KeyRestoreObservation approved() {
    return Copy.with(planned(), "approval", KeyRestores.decide(planned()).hash());
  }

  static KeyRestoreObservation begun() {
    return after(approved());
  }

  static KeyRestoreObservation after(KeyRestoreObservation seen) {
    return Copy.with(seen, "record", KeyRestores.decide(seen).record());
  }

  static KeyRestoreObservation in(KeyRestoreObservation seen, String look) {
    return Copy.with(seen, "turn", Look.of(look).turn());
  }

  static KeyRestoreObservation with(KeyRestoreObservation seen, KeyPod.State pod) {
    return Copy.with(seen, "pod", Optional.of(new KeyPod("pod", Look.AT, seen.timeline(), pod)));
  }

  static KeyPod.State report(KeyPlan plan, long written) {
    return new KeyPod.Planned(new KeyReport(plan, new KeyProgress(written, 0, 40)));
  }
}
