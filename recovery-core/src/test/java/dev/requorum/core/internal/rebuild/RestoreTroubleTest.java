package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.internal.account.Words;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.Remains;
import dev.requorum.ports.kubernetes.RestoreView;
import dev.requorum.ports.kubernetes.RestoreView.Cause;
import dev.requorum.ports.kubernetes.RestoreView.State;
import dev.requorum.ports.kubernetes.VolumeMarks;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.UnusableBackup;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("S23")
@DisplayName("S23: the pod that restores a backup to a new claim of demo-0 has trouble")
class RestoreTroubleTest {

  private static final Backup NEWEST = Recorded.backup(10);
  private static final Backup EARLIER = with(Recorded.backup(20), "name", "demo/0");
  private static final RecoveryPlan PLAN =
      with(Recorded.plan(Strategy.RESTORE, 0), "backup", Optional.of(NEWEST));

  private final Look look = Look.of("lost; 2 gone; pods 0 to -1; 0 new volume; 0 no pod; sealed");
  private RecoveryRecord record;

  RestoreTroubleTest() {
    remains(Optional.empty());
  }

  @Test
  @DisplayName("only a claim that is full is to be enlarged")
  void advice() {
    assertStep(
        fails(3, Cause.VOLUME_FULL, "no space left"),
        "block",
        Reason.RESTORE_FAILED,
        "...no space left. Enlarge the claim, or make room on it and delete pod demo-restore");
    assertStep(
        fails(3, Cause.OTHER, "the bucket cannot be reached"),
        "block",
        Reason.RESTORE_FAILED,
        "...the bucket cannot be reached. Correct that, and delete pod demo-restore");
  }

  @Test
  @DisplayName("a long error keeps its beginning and its end")
  void longError() {
    String error = "cannot read " + "directory/".repeat(40) + "file: permission denied";

    assertThat(fails(3, Cause.OTHER, error).message())
        .contains("cannot read", "permission denied")
        .hasSizeLessThanOrEqualTo(Words.LONGEST);
  }

  @Test
  @DisplayName("a damaged backup is given up at the first try, and the record says why")
  void damaged() {
    Incident incident = incident(fails(1, Cause.BACKUP_DAMAGED, "its hash differs"));

    assertThat(incident.abandoned()).isTrue();
    assertThat(incident.unusableBackups())
        .containsExactly(new UnusableBackup(NEWEST, "its hash differs"));
    assertThat(incident.message())
        .isEqualTo(
            "The backup of 2026-01-31T11:50:00Z is damaged (demo/1), so the one before it is used");
  }

  @Test
  @DisplayName("a backup that cannot be reached is never given up")
  void unreachable() {
    assertThat(incident(fails(3, Cause.OTHER, "no answer")).unusableBackups()).isEmpty();
  }

  @Test
  @DisplayName("a backup that may have been copied to the new bucket is looked for there first")
  void copy() {
    remains(Optional.of("copy:demo/1"));

    assertStep(fails(1, Cause.BACKUP_MISSING, "none"), "DiscardRestore", Reason.RESTORING, null);
    assertThat(nextOrder()).isEqualTo("copy:demo/1");
    assertThat(incident(thenFails(Cause.BACKUP_MISSING, "none")).abandoned()).isTrue();
  }

  @Test
  @DisplayName("a missing backup is not given up before its copy was read")
  void copyNeverRead() {
    remains(Optional.of("copy:demo/1"));
    fails(1, Cause.BACKUP_MISSING, "none");
    nextOrder();
    thenFails(Cause.OTHER, "access denied");
    assertThat(nextOrder()).isEqualTo("demo/1");

    Decision third = thenFails(Cause.BACKUP_MISSING, "none");
    assertStep(third, "DiscardRestore", Reason.RESTORING, null);
    assertThat(incident(third).unusableBackups()).isEmpty();
    assertThat(nextOrder()).isEqualTo("copy:demo/1");
    assertStep(
        thenFails(Cause.OTHER, "access denied"),
        "block",
        Reason.RESTORE_FAILED,
        "...access denied. Correct that, and delete pod demo-restore");
  }

  @Test
  @DisplayName("only the last answer of each place counts")
  void lastAnswer() {
    remains(Optional.of("copy:demo/1"));
    fails(1, Cause.BACKUP_MISSING, "none");
    nextOrder();
    thenFails(Cause.OTHER, "no answer");
    nextOrder();
    assertStep(thenFails(Cause.OTHER, "no answer"), "block", Reason.RESTORE_FAILED, null);
    nextOrder();

    assertThat(incident(thenFails(Cause.BACKUP_MISSING, "none")).unusableBackups()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"OTHER", "UNSCHEDULABLE"})
  @DisplayName(
      "a pod that cannot start for two minutes leads on to the copy, also when a human deletes it")
  void cannotStart(Cause cause) {
    remains(Optional.of("copy:demo/1"));
    assertThat(decide(1, stuck(1, cause, 119)).action()).isInstanceOf(Action.None.class);

    assertStep(then(stuck(1, cause, 121)), "DiscardRestore", Reason.RESTORING, null);
    assertThat(nextOrder()).isEqualTo("copy:demo/1");
    thenFails(Cause.BACKUP_MISSING, "none");
    nextOrder();
    assertStep(then(stuck(3, cause, 121)), "block", Reason.RESTORE_FAILED, null);
    assertStep(then(stuck(3, cause, 200)), "block", Reason.RESTORE_FAILED, null);
    assertThat(nextOrder()).isEqualTo("copy:demo/1");
  }

  @Test
  @DisplayName("a pod that cannot start stays if the backup has only one place")
  void cannotStartWithoutCopy() {
    assertStep(decide(1, stuck(1, Cause.OTHER, 600)), "wait", Reason.RESTORING, null);
  }

  @Test
  @DisplayName("a pod that finds no node blocks the recovery after half a minute")
  void unschedulable() {
    Decision atFirst = waits(1, Cause.UNSCHEDULABLE);
    Incident incident = incident(atFirst);
    var longAgo = with(incident.progress(), "since", Look.AT.minusSeconds(31));
    Decision later =
        Rebuilds.next(look, record.withIncident(Optional.of(with(incident, "progress", longAgo))));

    assertStep(atFirst, "wait", Reason.RESTORE_UNSCHEDULABLE, null);
    assertStep(
        later, "block", Reason.RESTORE_UNSCHEDULABLE, "No node can run pod demo-restore: no room");
  }

  @Test
  @DisplayName("an empty claim in the wrong place is deleted, but not at the third try")
  void misplaced() {
    assertThat(waits(2, Cause.EMPTY_VOLUME_MISPLACED).action())
        .isInstanceOf(Action.DiscardEmptyVolume.class)
        .hasFieldOrPropertyWithValue("uid", "new");
    assertStep(waits(3, Cause.EMPTY_VOLUME_MISPLACED), "wait", Reason.RESTORE_UNSCHEDULABLE, null);
  }

  @Test
  @Tag("S02")
  @DisplayName("a claim that a rebuild has marked stays")
  void marked() {
    look.volume(0, "marks", new VolumeMarks(Optional.of("i-0-1"), Optional.empty(), List.of()));

    assertClaimStays();
  }

  @Test
  @Tag("S02")
  @DisplayName("a claim stays if etcd could have started on it, because there is no seal")
  void unsealed() {
    var members = Map.of("demo-0", URI.create("http://demo-0:2380"));
    look.initialCluster = Optional.of(new InitialCluster(InitialCluster.State.EXISTING, members));

    assertClaimStays();
  }

  @Test
  @Tag("S02")
  @DisplayName("the claim of a survivor stays, whatever the adapter says of it")
  void ofSurvivor() {
    Look stopped = Rebuilds.look("stopped; sealed", Strategy.RESTORE);
    stopped.restore = pod(1, State.UNDER_WAY, Cause.EMPTY_VOLUME_MISPLACED, "no room");
    var ofSurvivor = Recorded.plan(Strategy.RESTORE, 2);

    Decision decision = stopped.decide(Recorded.rebuilding(stopped, Step.RESTORE, ofSurvivor, 1));

    assertStep(decision, "wait", Reason.RESTORE_UNSCHEDULABLE, null);
  }

  private void assertClaimStays() {
    assertStep(waits(1, Cause.EMPTY_VOLUME_MISPLACED), "wait", Reason.RESTORE_UNSCHEDULABLE, null);
  }

  private Decision fails(int number, Cause cause, String words) {
    return decide(number, pod(number, State.FAILED, cause, words));
  }

  private Decision waits(int number, Cause cause) {
    return decide(number, pod(number, State.UNDER_WAY, cause, "no room"));
  }

  private Decision decide(int number, Fact<Optional<RestoreView>> pod) {
    record = Recorded.rebuilding(look, Step.RESTORE, PLAN, number);
    return then(pod);
  }

  /** Returns the name of the backup that is restored once the pod is gone. */
  private String nextOrder() {
    Decision withoutPod = then(Fact.known(Optional.empty()));
    return ((Action.Restore) withoutPod.action()).order().backup().orElseThrow();
  }

  /** Goes on from the last decision. */
  private Decision then(Fact<Optional<RestoreView>> pod) {
    look.restore = pod;
    Decision decision = Rebuilds.next(look, record);
    record = decision.next();
    return decision;
  }

  private Decision thenFails(Cause cause, String words) {
    int number = record.incident().flatMap(Incident::restore).orElseThrow().number();
    return then(pod(number, State.FAILED, cause, words));
  }

  private static Fact<Optional<RestoreView>> stuck(int number, Cause cause, int seconds) {
    var since = Optional.of(Look.AT.minusSeconds(seconds));
    return pod(number, State.UNDER_WAY, cause, "no such claim")
        .map(found -> found.map(pod -> with(pod, "stuckSince", since)));
  }

  private void remains(Optional<String> copy) {
    Remains earlier = new Remains(Optional.of(EARLIER), Map.of(), Set.of());
    look.remains =
        Fact.known(
            new Remains(
                Optional.of(NEWEST), Map.of(), Set.of(), copy, false, Optional.of(earlier)));
  }

  private static Fact<Optional<RestoreView>> pod(
      int number, State state, Cause cause, String words) {
    return Fact.known(
        Optional.of(
            new RestoreView(
                "demo-restore",
                "uid",
                "i-1-" + number,
                state,
                Optional.empty(),
                false,
                words,
                cause)));
  }

  private static Incident incident(Decision decision) {
    return decision.next().incident().orElseThrow();
  }

  @Test
  @DisplayName("the claim that the member was last seen with stays")
  void ownClaim() {
    look.but("0 own volume");
    RebuildContext context =
        Rebuilds.context(look, Recorded.rebuilding(look, Step.RESTORE, PLAN, 1));
    RestoreView pod =
        pod(1, State.UNDER_WAY, Cause.EMPTY_VOLUME_MISPLACED, "")
            .value()
            .orElseThrow()
            .orElseThrow();

    Optional<Decision> decision =
        new UnscheduledRestore(context, pod, context.incident.restore().orElseThrow()).next();

    assertStep(decision.orElseThrow(), "wait", Reason.RESTORE_UNSCHEDULABLE, null);
  }

  @Test
  @DisplayName("the next incident remembers a damaged backup while an earlier one is left")
  void remembered() {
    fails(1, Cause.BACKUP_DAMAGED, "its hash differs");

    assertThat(observedAnew().unusableBackups())
        .map(UnusableBackup::backup)
        .containsExactly(NEWEST);
  }

  @Test
  @DisplayName("the last backup is not given up. When its pod is deleted, all are tried again")
  void lastBackup() {
    look.remains = Fact.known(new Remains(Optional.of(NEWEST), Map.of(), Set.of()));

    assertStep(
        fails(1, Cause.BACKUP_DAMAGED, "its hash differs"),
        "block",
        Reason.BACKUP_UNUSABLE,
        "...no other one is left...");
    assertThat(incident(then(Fact.known(Optional.empty()))).abandoned()).isTrue();
    assertThat(observedAnew().unusableBackups()).isEmpty();
  }

  /** The incident that follows an abandoned one, once the StatefulSet runs all voters again. */
  private Incident observedAnew() {
    look.but("called off; pods 0 to 2");
    Incident next = incident(then(Fact.known(Optional.empty())));
    assertThat(next.phase()).isEqualTo(Phase.DETECTING);
    return next;
  }
}
