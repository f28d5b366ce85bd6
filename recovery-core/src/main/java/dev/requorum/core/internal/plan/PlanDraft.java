package dev.requorum.core.internal.plan;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.core.disk.MemberDisks;
import dev.requorum.core.internal.Recipient;
import dev.requorum.core.internal.Sha256;
import dev.requorum.core.internal.account.Revisions;
import dev.requorum.core.internal.incident.Situation;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.record.Backup;
import dev.requorum.ports.record.PassedOver;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.Strategy;
import dev.requorum.ports.record.Survivor;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * Makes plans for one incident. A human approves a plan by its hash, which covers all of its
 * inputs: incident, strategy, survivor, members passed over, and who is missing and why. If any of
 * that changes, the approval is void.
 */
public record PlanDraft(RecoveryPolicy policy, String incident) {

  RecoveryPlan of(
      Survivor survivor, StrategyChoice choice, List<PassedOver> passedOver, Situation now) {
    long bump =
        choice.strategy().equals(Optional.of(Strategy.RESTORE))
            ? Revisions.revisionBump(survivor.revision(), now.record(), policy.revisionBump())
            : 0;
    return withDisks(
        of(survivor, choice, passedOver, bump, Optional.empty(), now.assessment()), now);
  }

  private static RecoveryPlan withDisks(RecoveryPlan plan, Situation now) {
    MemberDisks disks = now.disks();
    return new RecoveryPlan(
        plan.strategy(),
        plan.why(),
        plan.survivor(),
        plan.revisionBump(),
        plan.passedOver(),
        plan.databaseBytes(),
        plan.backup(),
        plan.hash(),
        disks.of(plan.survivor().id()).filter(DiskContent::hasUnappliedEntries).isPresent(),
        now.assessment().voters().stream()
            .flatMap(voter -> disks.unusableVolume(voter).stream())
            .toList(),
        plan.backup().isEmpty() && disks.hasAllAcknowledged(plan.survivor().id()));
  }

  RecoveryPlan ofBackup(Situation now, StrategyChoice choice) {
    Backup backup = LastBackup.newest(now).orElseThrow();
    Survivor stored = LastBackup.recipient(now.seen(), now.assessment()).storedWith(backup);
    long bump = Revisions.revisionBump(backup, now.record(), policy.revisionBump());
    return withDisks(
            of(stored, choice, List.of(), bump, Optional.of(backup), now.assessment()), now)
        .withDoubtfulVolumes(DoubtfulVolumes.all(now));
  }

  /** The plan for only the backup of a plan that also replays a log. No former approval fits it. */
  public RecoveryPlan withoutLog(RecoveryPlan whole, Backup backup, RecoveryRecord record) {
    return new RecoveryPlan(
            whole.strategy(),
            whole.why(),
            Recipient.of(whole).storedWith(backup),
            Revisions.revisionBump(backup, record, policy.revisionBump()),
            whole.passedOver(),
            whole.databaseBytes(),
            Optional.of(backup),
            Sha256.toApprove(whole.hash() + "\nwithout its log"),
            whole.drains(),
            whole.unusableVolumes())
        .withDoubtfulVolumes(whole.doubtfulVolumes());
  }

  private RecoveryPlan of(
      Survivor survivor,
      StrategyChoice choice,
      List<PassedOver> passedOver,
      long bump,
      Optional<Backup> backup,
      Assessment loss) {
    Strategy strategy = choice.strategy().orElseThrow();
    String evidence =
        String.join(
            "\n",
            "incident " + incident,
            "strategy " + strategy.word(),
            "survivor " + inFigures(survivor),
            "bump " + bump,
            "passed over " + inFigures(passedOver),
            "missing " + missing(loss) + backup.map(one -> "\nbackup " + one.name()).orElse(""));
    OptionalLong bytes = databaseBytes(survivor, loss);
    return new RecoveryPlan(
        strategy,
        choice.why(),
        survivor,
        bump,
        passedOver,
        bytes,
        backup,
        Sha256.toApprove(evidence));
  }

  private static OptionalLong databaseBytes(Survivor survivor, Assessment loss) {
    return loss.voter(survivor.id()).stream()
        .flatMap(voter -> voter.status().stream())
        .mapToLong(MemberStatus::dbSize)
        .filter(bytes -> bytes > 0)
        .findFirst();
  }

  // Facts only: time and wording must not change the hash.

  private static String inFigures(Survivor survivor) {
    return "%s %s %d %d %d %d%s"
        .formatted(
            survivor.id(),
            survivor.name(),
            survivor.ordinal(),
            survivor.raftTerm(),
            survivor.raftIndex(),
            survivor.revision(),
            survivor.answered() ? "" : " last seen");
  }

  private static String inFigures(List<PassedOver> passedOver) {
    return passedOver.stream()
        .map(one -> "%s %s %s %d".formatted(one.id(), one.name(), one.volumeUid(), one.revision()))
        .sorted()
        .collect(Collectors.joining(","));
  }

  private static String missing(Assessment loss) {
    return loss.missing().stream()
        .map(voter -> voter.id() + " " + voter.whyMissing().orElseThrow().kind())
        .sorted()
        .collect(Collectors.joining(","));
  }
}
