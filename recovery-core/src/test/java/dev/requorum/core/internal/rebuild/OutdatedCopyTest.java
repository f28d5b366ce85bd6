package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.rebuild.Rebuilds.look;
import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.ports.record.Strategy.FORCE_NEW_CLUSTER;
import static dev.requorum.ports.record.Strategy.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Decision;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Kept;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.Step;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S23")
@DisplayName("S23: the data of demo-2 was copied at generation 4 of the StatefulSet")
class OutdatedCopyTest {

  @Table(
      """
      made; generation 4                  | MarkVolumes    | ADOPTING
      made; generation 6                  | DiscardRestore | RESTORING
      made; generation 4; new StatefulSet | DiscardRestore | RESTORING
      stopped; generation 6               | Restore i-1-1  | RESTORING
      """)
  @DisplayName("a copy that has begun is made again if the StatefulSet has changed")
  void changed(String given, String act, Reason reason) {
    assertStep(look(given, RESTORE).decide(ordered()), act, reason, null);
  }

  @Table(
      """
      ready; generation 4               | true
      ready; generation 6               | false
      started; generation 5             | true
      started; generation 6             | false
      serves; pods 0 to 2; generation 5 | false
      """)
  @DisplayName("after the point of no return, it is certain only if nothing but its start followed")
  void pastNoReturn(String given, boolean certain) {
    RecoveryRecord before = certain(Rebuilds.at(Step.VERIFY, RESTORE));

    assertThat(isCertain(Rebuilds.next(look(given, RESTORE), before))).isEqualTo(certain);
  }

  @Table(
      """
      ready               | true
      started             | true
      serves; pods 0 to 2 | false
      """)
  @DisplayName("a copy of an earlier release is certain unless other members run")
  void withoutGeneration(String given, boolean certain) {
    RecoveryRecord before =
        Recorded.trying(
            certain(Rebuilds.at(Step.VERIFY, RESTORE)),
            tried -> tried.withStatefulSet(Optional.empty()));

    assertThat(isCertain(Rebuilds.next(look(given, RESTORE), before))).isEqualTo(certain);
  }

  @Test
  @DisplayName("a change after the report does not matter")
  void reported() {
    RecoveryRecord before = certain(Rebuilds.at(Step.VERIFY, FORCE_NEW_CLUSTER));
    Decision report = Rebuilds.next(look("serves; generation 5", FORCE_NEW_CLUSTER), before);

    Look disarmed = look("disarmed; generation 6", FORCE_NEW_CLUSTER);

    assertThat(isCertain(Rebuilds.next(disarmed, report.next()))).isTrue();
  }

  private static RecoveryRecord ordered() {
    return look("stopped; generation 4", RESTORE).decide(Rebuilds.at(Step.RESTORE, RESTORE)).next();
  }

  private static RecoveryRecord certain(RecoveryRecord record) {
    RestoreTry tried = ordered().incident().flatMap(Incident::restore).orElseThrow();
    return Recorded.trying(record, any -> tried.keeping(Optional.of(Kept.ALL_OF_ITS_DISK)));
  }

  private static boolean isCertain(Decision decision) {
    return decision
        .next()
        .incident()
        .flatMap(Incident::restore)
        .flatMap(RestoreTry::kept)
        .isPresent();
  }
}
