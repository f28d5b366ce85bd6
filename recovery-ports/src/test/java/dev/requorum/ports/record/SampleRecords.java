package dev.requorum.ports.record;

import static java.util.Optional.empty;

import dev.requorum.ports.Copy;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Records that between them have each field present once and absent once. */
public final class SampleRecords {

  private static final Instant T0 = Instant.parse("2026-01-31T12:00:00.123456789Z");
  private static final MemberId SURVIVOR = MemberId.parse("ffeeddccbbaa9988");
  private static final MemberId LOST = MemberId.parse("1");

  private SampleRecords() {}

  public static List<RecoveryRecord> all() {
    return List.of(
        RecoveryRecord.empty(),
        steady(),
        detecting(),
        rebuilding(),
        abandoned(),
        scalingOut(),
        completed(),
        fromBackup(),
        fromEarlierBackup(),
        fromDisks(),
        withoutSessions(),
        toppedUp());
  }

  /** A cluster that comes back from a backup, since all of its volumes are lost. */
  public static RecoveryRecord fromBackup() {
    Incident incident = rebuilding().incident().orElseThrow();
    Backup backup = new Backup("etcd/demo/1.db.gz", T0.minusSeconds(600), 41);
    RecoveryPlan plan =
        Copy.with(incident.plan().orElseThrow(), "backup", Optional.of(backup))
            .withDoubtfulVolumes(List.of("pvc-7a2e"));
    return rebuilding().withIncident(Optional.of(Copy.with(incident, "plan", Optional.of(plan))));
  }

  /** The same, after the newest backup was found damaged. */
  public static RecoveryRecord fromEarlierBackup() {
    Backup newest = new Backup("etcd/demo/2.db.gz", T0.minusSeconds(60), 43);
    var unusable = List.of(new UnusableBackup(newest, "it was damaged after it was stored"));
    Incident incident = fromBackup().incident().orElseThrow();
    return rebuilding().withIncident(Optional.of(Copy.with(incident, "unusableBackups", unusable)));
  }

  /** A rebuild whose try has every field of the continuous log. */
  public static RecoveryRecord toppedUp() {
    Incident incident = rebuilding().incident().orElseThrow();
    RestoreTry tried =
        new RestoreTry(1, OptionalLong.empty(), false)
            .withUnseenTry(Optional.of(1))
            .withFurthestRevision(Optional.of(4800L))
            .withStatefulSet(Optional.of("set-uid/4"))
            .replaying(
                Optional.of(
                    new Replayed(47, Optional.of(T0), Optional.of("a gap"), OptionalLong.of(42))))
            .toppingUp(
                Optional.of(new TopUp("etcd/demo.log/uid/first/", 45, Optional.of("killed"))));
    Commitment commitment =
        Copy.with(incident.commitment().orElseThrow(), "restore", Optional.of(tried));
    return rebuilding()
        .withIncident(Optional.of(Copy.with(incident, "commitment", Optional.of(commitment))));
  }

  /** A rebuild that was planned as complete, and had to end the sessions after all. */
  public static RecoveryRecord withoutSessions() {
    Incident incident = fromDisks().incident().orElseThrow();
    RecoveryPlan plan = Copy.with(incident.plan().orElseThrow(), "complete", true);
    RestoreTry tried =
        incident.restore().orElseThrow().keeping(Optional.empty()).ending(OptionalInt.of(3));
    Commitment commitment =
        Copy.with(incident.commitment().orElseThrow(), "restore", Optional.of(tried));
    return fromDisks()
        .withIncident(
            Optional.of(
                Copy.with(
                    Copy.with(incident, "plan", Optional.of(plan)),
                    "commitment",
                    Optional.of(commitment))));
  }

  /**
   * A rebuild that has read disks and drained a log, of a cluster whose members had bad data
   * before.
   */
  public static RecoveryRecord fromDisks() {
    Incident incident = rebuilding().incident().orElseThrow();
    RecoveryPlan plan =
        Copy.with(
            Copy.with(incident.plan().orElseThrow(), "drains", true),
            "unusableVolumes",
            List.of("claim-1"));
    RestoreTry tried =
        new RestoreTry(
            2,
            OptionalLong.empty(),
            false,
            List.of(),
            true,
            Optional.of("it is damaged"),
            Optional.of(Kept.ALL_ACKNOWLEDGED));
    Commitment commitment =
        Copy.with(incident.commitment().orElseThrow(), "restore", Optional.of(tried));
    return rebuilding()
        .withIncident(
            Optional.of(
                Copy.with(
                    Copy.with(incident, "plan", Optional.of(plan)),
                    "commitment",
                    Optional.of(commitment))))
        .with(new Replacement(LOST, "demo-1", "claim-0", T0, "The disk of demo-1 is empty"))
        .with(new HashCheck(T0, true, List.of(LOST, SURVIVOR), List.of(LOST, SURVIVOR), 2))
        .withSpentChoice(Optional.of(0));
  }

  /** A cluster to which nothing happened, and whose membership is known. */
  public static RecoveryRecord steady() {
    return RecoveryRecord.empty().withLastKnown(lastKnown());
  }

  /** An incident with nothing but what detection gives it. */
  public static RecoveryRecord detecting() {
    LossEvidence evidence = new LossEvidence(Duration.ZERO, T0, 0, List.of());
    var progress = new Progress(Phase.DETECTING, empty(), T0, Reason.WAITING_GRACE_PERIOD, "");
    var incident = new Incident("i1", T0, progress, evidence, empty(), empty(), empty(), empty());
    return steady().withIncident(Optional.of(incident));
  }

  public static RecoveryRecord rebuilding() {
    return committed(Phase.REBUILDING, Optional.of(Step.STOP), false);
  }

  public static RecoveryRecord scalingOut() {
    return committed(Phase.SCALING_OUT, empty(), false);
  }

  /** The former quorum is back, after a rebuild has lost its new directory unseen. */
  public static RecoveryRecord lostDirectory() {
    Incident was = scalingOut().incident().orElseThrow();
    Instant at = T0.plusSeconds(9);
    Incident lost =
        new Incident(
            was.id(),
            was.detectedAt(),
            new Progress(
                Phase.REBUILDING, Optional.of(Step.ABANDON), at, Reason.SURVIVOR_LOST, "lost"),
            was.evidence(),
            was.plan(),
            Optional.of(
                new Commitment(
                    was.startedAt().orElseThrow(), was.restore(), empty(), Optional.of(at))),
            Optional.of(new DataLoss(SURVIVOR, 41, 0, at, "demo-2 lost its data")),
            empty());
    return scalingOut().withIncident(empty()).withHistory(List.of(lost));
  }

  /** Every field set: a completed, acknowledged incident, with an earlier one behind it. */
  public static RecoveryRecord completed() {
    RecoveryRecord last = committed(Phase.COMPLETED, empty(), true);
    return last.withOneMoreAttempt()
        .withOneMoreAttempt()
        .withHistory(List.of(last.incident().orElseThrow(), detecting().incident().orElseThrow()));
  }

  private static RecoveryRecord committed(Phase phase, Optional<Step> step, boolean acknowledged) {
    Survivor survivor =
        acknowledged
            ? new Survivor(SURVIVOR, "demo-2", 2, 3, 52, 41)
            : Survivor.lastSeenAt(SURVIVOR, "demo-2", 2, 41);
    DataLoss loss =
        new DataLoss(
            SURVIVOR,
            41,
            52,
            T0.plusSeconds(9),
            2,
            List.of(
                new LastSeen(
                    LOST, "demo-0", 43, Optional.of(T0.minusSeconds(3)), Optional.of("pv-0")),
                new LastSeen(SURVIVOR, "demo-2", 0, empty())),
            Optional.of(new ClusterId(-1)),
            Optional.of(new ClusterId(77)),
            1_000_000_000,
            Optional.of("directory a of claim b"),
            "At least 0 \"writes\" …");
    RecoveryPlan plan =
        new RecoveryPlan(
            Strategy.RESTORE,
            "not ForceNewCluster",
            survivor,
            1_000_000_000,
            List.of(new PassedOver(LOST, "demo-0", "6f1d", 43)),
            OptionalLong.of(1L << 33),
            "0123456789abcdef");
    Incident incident =
        new Incident(
            "i-20260131-120000",
            T0,
            new Progress(
                phase, step, T0.plusMillis(7), Reason.RECOVERY_STARTED, "2 of 3 voters are gone"),
            evidence(),
            Optional.of(plan),
            Optional.of(commitment(acknowledged)),
            phase == Phase.REBUILDING ? empty() : Optional.of(loss),
            acknowledged ? Optional.of(T0.plusSeconds(60)) : empty());
    return steady().withIncident(Optional.of(incident)).withOneMoreAttempt();
  }

  private static Commitment commitment(boolean acknowledged) {
    OptionalLong capacity = acknowledged ? OptionalLong.of(1L << 34) : OptionalLong.empty();
    return new Commitment(
        T0.plusNanos(1_000),
        Optional.of(new RestoreTry(2, capacity, acknowledged)),
        Optional.of(T0.plusMillis(5)),
        empty());
  }

  /** A survivor that was abandoned. */
  public static RecoveryRecord abandoned() {
    Incident from = rebuilding().incident().orElseThrow();
    Commitment abandoned = new Commitment(T0, empty(), empty(), Optional.of(T0.plusSeconds(1)));
    var lost =
        new Progress(Phase.REBUILDING, Optional.of(Step.ABANDON), T0, Reason.SURVIVOR_LOST, "lost");
    var incident =
        Copy.with(Copy.with(from, "progress", lost), "commitment", Optional.of(abandoned));
    return rebuilding().withIncident(Optional.of(incident));
  }

  private static LossEvidence evidence() {
    return new LossEvidence(
            Duration.ofNanos(59_123_456_789L),
            T0.plusSeconds(59),
            52,
            List.of(
                new MissingVoter(LOST, "demo-0", Missing.GONE, "its volume was deleted"),
                new MissingVoter(new MemberId(2), "demo-1", Missing.DOWN, ""),
                new MissingVoter(new MemberId(3), "demo-3", Missing.UNREACHABLE, "node n3")))
        .withNewestPod(Optional.of(T0.plusSeconds(3)))
        .withUptime(Optional.of(new Uptime("a-process", Duration.ofMillis(90_500))))
        .withStatefulSetVersions(List.of("set-1/4/3", "set-1/5/1"))
        .withLeaderKnown(true)
        .withElecting(List.of("demo-2", "demo-4"));
  }

  private static LastKnown lastKnown() {
    KnownMember seen =
        new KnownMember(
            SURVIVOR,
            "demo-2",
            false,
            Optional.of("6f1c"),
            Optional.of("node-2"),
            41,
            Optional.of(T0));
    KnownMember neverSeen =
        new KnownMember(LOST, "demo-0", true, empty(), empty(), 0, empty(), Optional.of(T0));
    return new LastKnown(
        true,
        Optional.of(ClusterId.parse("cafebabe00000001")),
        List.of(seen, neverSeen),
        Optional.of("i-20251231-120000-1"));
  }
}
