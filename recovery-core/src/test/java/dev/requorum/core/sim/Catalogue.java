package dev.requorum.core.sim;

import java.util.List;
import java.util.stream.Stream;

/** The mistakes that the simulator has to find, most of them made before by somebody. */
final class Catalogue {

  private Catalogue() {}

  static List<PlantedBug> bugs() {
    return Stream.concat(chosen().stream(), PastCatalogue.bugs().stream()).toList();
  }

  private static List<PlantedBug> chosen() {
    return List.of(
        new PlantedBug(
            "act before record",
            "the act is carried out before its decision is stored",
            List.of(
                new PlantedBug.Edit(
                    "engine.RecoveryEngine",
                    "if (!decision.next().equals(before) ",
                    "Effects.Result result = effects.act(seen, recovery.assessment(), decision.action()); "
                        + "if (!decision.next().equals(before) "),
                new PlantedBug.Edit(
                    "engine.RecoveryEngine",
                    "Effects.Result result = effects.act(seen, recovery.assessment(), decision.action()); "
                        + "listener.acted",
                    "listener.acted"))),
        new PlantedBug(
            "ordinal 0",
            "the first ordinal that answers is the survivor, not the freshest",
            List.of(
                new PlantedBug.Edit(
                    "internal.plan.Candidate", ".thenComparing(Candidate::last)", ""),
                new PlantedBug.Edit(
                    "internal.plan.Candidate",
                    ".thenComparingLong(one -> one.survivor.revision())",
                    ""))),
        new PlantedBug(
            "hasty",
            "a short grace period ends before Kubernetes can notice a silent node, and no heartbeat is awaited",
            List.of(
                new PlantedBug.Edit(
                    "internal.recovery.GraceWindow",
                    "now.policy().silentNodeDelay()",
                    "Duration.ZERO"),
                new PlantedBug.Edit(
                    "internal.rebuild.UnheardMembers",
                    "context.now.policy().silentNodeDelay()",
                    "Duration.ZERO"))),
        new PlantedBug(
            "learners vote",
            "learners are counted as voters",
            "internal.quorum.QuorumAssessor",
            "members.stream().filter(member ->"
                + " !member.learner()).sorted().map(this::voter).toList()",
            "members.stream().sorted().map(this::voter).toList()"),
        new PlantedBug(
            "unknown is down",
            "what Kubernetes does not tell is taken for down",
            "quorum.WhyMissing",
            "return unreachable(unreadable.get());",
            "return down(unreadable.get());"),
        new PlantedBug(
            "unreachable is down",
            "a voter that does not answer is taken for lost, although its container runs",
            "quorum.WhyMissing",
            "if ((pod.running() || peersOnly) && !pod.terminating()) {",
            "if ((pod.running() || peersOnly) && pod.terminating()) {"),
        new PlantedBug(
            "silent is gone",
            "a node that fell silent is taken for dead",
            "quorum.WhyMissing",
            ".filter(NodeView::isSilent)",
            ".filter(node -> !node.reporting() && node.outOfService())"),
        new PlantedBug(
            "no node now",
            "a volume is taken for gone while no node can mount it, for example because its zone has none",
            "internal.MemberVolume",
            "v.is(Reach.GONE)",
            "v.isStranded()"),
        new PlantedBug(
            "copies run",
            "members are started on copies of another cluster's volumes",
            "volumes.CopiedData",
            "clusters.stream().findFirst()",
            "Optional.empty()"),
        new PlantedBug(
            "moved unseen",
            "a silent node that has a member's volume is not looked at",
            "internal.incident.LastKnownUpdate",
            "return attached ",
            "return Optional.<String>empty() "),
        new PlantedBug(
            "new volume is proof",
            "a pod that runs on a new volume is taken for a member that moved",
            "internal.incident.LastKnownUpdate",
            "found.running() && moved",
            "found.running()"),
        new PlantedBug(
            "taken for healed",
            "a survivor that was forced and leads itself is taken for a quorum that came back",
            "internal.rebuild.Rebuild",
            "!context.hasFormerQuorum()",
            "context.assessment.verdict() != dev.requorum.core.quorum.Verdict.QUORATE"),
        new PlantedBug(
            "never disarmed",
            "the flag stays in the template",
            "internal.rebuild.Rebuild",
            "context.isStarted() && context.toBeForced() && !context.volumeIsLost()",
            "context.isStarted()"),
        new PlantedBug(
            "original started",
            "the survivor is pointed to its original data, not to the new directory",
            "internal.rebuild.Adoption",
            "membership().in(context.newDirectory())",
            "membership().in(context.known.dataDirectory())"),
        new PlantedBug(
            "no fence",
            "armed or stopped while others can run",
            List.of(
                new PlantedBug.Edit(
                    "internal.rebuild.Fence",
                    ".filter(pod -> !context.workload.isOrphaned(pod))",
                    ".filter(pod -> !context.workload.isOrphaned(pod) && pod.ready())"),
                new PlantedBug.Edit(
                    "internal.rebuild.Fence",
                    ".filter(NodeView::isSilent)",
                    ".filter(one -> !one.reporting() && one.outOfService())"))),
        new PlantedBug(
            "not tried",
            "the last member is stopped without trying whether its next pod is accepted",
            "engine.RecoveryEngine",
            "if (needsNewPods(before, decision)) {",
            "if (needsNewPods(before, decision) && decision.blocked()) {"),
        new PlantedBug(
            "no window",
            "acts upon the first look that shows a loss",
            "internal.recovery.GraceWindow",
            "return left().isNegative() || left().isZero();",
            "return !length.isNegative();"),
        new PlantedBug(
            "one window for all",
            "what is merely down is not waited for any longer than what is gone",
            "internal.recovery.GraceWindow",
            "mayGain(now) ?",
            "mayGain(now) && now.chosenSurvivor().isPresent() ?"),
        new PlantedBug(
            "unsealed",
            "the initial cluster names all members for good: an emptied one rejoins",
            "internal.growth.Seal",
            "return context.known.bootstrapped() || context.beganSealed()",
            "return context.size < 0"),
        new PlantedBug(
            "lock ignored",
            "a conflict on the record is taken for success",
            "engine.RecoveryEngine",
            "return Optional.empty(); } if (isOvertaken",
            "listener.decided(seen, before, decision); } if (isOvertaken"),
        new PlantedBug(
            "stale ticket",
            "a write of the initial cluster compares only its content",
            "engine.Effects",
            "write.content(), versions)",
            "write.content())"),
        new PlantedBug(
            "foreign survivor",
            "a member of another cluster, or with corrupt data, is chosen",
            List.of(
                new PlantedBug.Edit("internal.plan.Candidate", "!one.suspect", "true"),
                new PlantedBug.Edit(
                    "internal.quorum.QuorumAssessor",
                    "return known.clusterId().map(status.clusterId()::equals).orElse(true);",
                    "return true;"))),
        new PlantedBug(
            "loss told twice",
            "the account is made anew at each look at the survivor",
            "internal.incident.IncidentDraft",
            "dataLoss = dataLoss.or(() -> Optional.of(loss));",
            "dataLoss = Optional.of(loss);"),
        new PlantedBug(
            "promoted at once",
            "a learner is promoted before it has caught up",
            "internal.growth.Learners",
            "return revision < 0.9 * leaders",
            "return revision < 0"),
        new PlantedBug(
            "kept volume",
            "a volume that is to be kept until the loss is acknowledged is deleted",
            List.of(
                new PlantedBug.Edit(
                    "internal.growth.FormerVolume",
                    "return context.known.dataDirectory().isPresent()",
                    "return context.known.dataDirectory().isEmpty()"),
                new PlantedBug.Edit(
                    "internal.growth.FormerVolume",
                    "if (incident.isPresent() || context.record",
                    "if (context.record"))),
        new PlantedBug(
            "healthy member removed",
            "a voter that does not answer is replaced although it has its volume",
            "internal.growth.LostVolumes",
            "if (!lost) {",
            "if (!lost && member.learner()) {"),
        new PlantedBug(
            "attempt not counted",
            "the attempt is counted when the rebuild is over",
            "internal.recovery.Recovery",
            "next.record().withOneMoreAttempt()",
            "next.record()"),
        new PlantedBug(
            "unasked",
            "a plan that needs approval is carried out without it",
            "internal.plan.Clearance",
            "wish().mode() == RecoveryWish.Mode.AUTOMATIC",
            "wish().mode() != RecoveryWish.Mode.NEVER"),
        new PlantedBug(
            "untold",
            "what is lost is not recorded",
            "internal.rebuild.RebuiltSurvivor",
            "withDataLoss().now.rebuiltTo",
            "context.now.rebuiltTo"),
        new PlantedBug(
            "volume left",
            "a backup is restored although a member's volume is left, which has later writes",
            "internal.plan.LastBackup",
            "return (anyUnknown ? volumes.keySet().stream() : had)",
            "return (anyUnknown ? volumes.keySet().stream() : had.limit(0))"),
        new PlantedBug(
            "former volume",
            "a backup is restored unasked beside the volume of a former member",
            "internal.plan.DoubtfulVolumes",
            "names(doubtful,",
            "names(Set.of(),"),
        new PlantedBug(
            "started before it is marked",
            "the survivor is started before the members are told of the new directory",
            "internal.rebuild.Adoption",
            "this::markVolumes, this::pointMembers, () -> start(start),",
            "() -> start(start), this::markVolumes, this::pointMembers,"),
        new PlantedBug(
            "silent backup",
            "a backup whose pod is on a silent node stays under way",
            "backup.TryResult",
            "node.isPresent() && !node.get().reporting()",
            "node.isPresent() && node.get().name().isEmpty()"),
        new PlantedBug(
            "current bucket",
            "a remembered backup is looked for in the bucket that the manifest names now",
            "backup.RememberedBackups",
            "one.isOutside(current) ? one : one.at(current)",
            "one.at(current)"),
        new PlantedBug(
            "always backed up",
            "BackedUp stays True however old the backup is",
            "backup.BackupAge",
            "takenAt.filter(at -> now.isBefore(at.plus(every.multipliedBy(2)))).isPresent()",
            "takenAt.isPresent()"),
        new PlantedBug(
            "foreign backups",
            "retention deletes the backups of a former cluster of the same name",
            "backup.Retention",
            "one.directory().equals(stored.directory()) && ",
            ""),
        new PlantedBug(
            "last backup",
            "retention deletes the backup that was just stored, too",
            "backup.Retention",
            "one.takenAt().isBefore(now) && !kept.contains(one)",
            "kept.size() < ALWAYS_KEPT || !kept.contains(one)"),
        new PlantedBug(
            "damaged again",
            "a rebuild tries a damaged backup for ever, although an earlier one is sound",
            "internal.rebuild.BackupFiles",
            "boolean noneIsLeft = fileIsUnusable(pod) &&",
            "boolean noneIsLeft = tried.number() < 0 &&"),
        new PlantedBug(
            "stale defragmentation",
            "an operator that stood still defragments a member without asking the others again",
            "database.DatabaseUpkeep",
            ".filter(this::isStillSafe)",
            ""),
        new PlantedBug(
            "early certificates",
            "members get certificates of a new CA before all of them trust it",
            "trust.CaReplacement",
            "seen.allTrustTheFile() ?",
            "seen.templateTrusts() ?"),
        new PlantedBug(
            "early distrust",
            "the former CA is dropped while a member still presents its certificate",
            "trust.CaReplacement",
            "seen.allPresentNewest() ?",
            "seen.templateTrusts() ?"),
        new PlantedBug(
            "bootstrap taken back",
            "the claim of a bootstrap that failed counts as data",
            "bootstrap.Bootstrap",
            "claim == ClaimState.UNUSED ? waiting(RESTORING, RESERVE_CLAIM) : restore()",
            "restore()"),
        new PlantedBug(
            "sound member blamed",
            "the members that agree are named as corrupt",
            "quorum.DataComparison",
            "&& !agreeing.contains(name)",
            "&& agreeing.contains(name)"),
        new PlantedBug(
            "another zone",
            "a restore pod that cannot be scheduled counts as under way",
            "internal.rebuild.NewDirectory",
            "pod.isUnschedulable() ?",
            "pod == null ?"),
        new PlantedBug(
            "crashes",
            "a member that only crashes is replaced",
            "disk.MemberDisks",
            "disk.state() != DiskContent.State.WHOLE",
            "disk.space().total() > 0"),
        new PlantedBug(
            "leader believed",
            "the members that differ from the leader are taken for corrupt",
            "internal.growth.HashChecks",
            "!found.agreeing().contains(id.toString())",
            "!assessment.leader().map(hashes::get).equals(Optional.of(hashes.get(id)))"),
        new PlantedBug(
            "old reading",
            "a reading counts although etcd has run on the volume since",
            "disk.MemberDisks",
            "volume, pod, answer)",
            "volume, pod.substring(0, 0), answer)"),
        new PlantedBug(
            "tail dropped",
            "a directory without the end of the WAL is said to have all that the disk held",
            List.of(
                new PlantedBug.Edit(
                    "internal.rebuild.NewDirectory",
                    "context.plan.drains() ? first.draining() : first",
                    "first"),
                new PlantedBug.Edit(
                    "internal.rebuild.WholeWal",
                    "boolean untried = !tried.drains() &&",
                    "boolean untried = tried.drains() &&"),
                new PlantedBug.Edit(
                    "internal.rebuild.WholeWal",
                    "pod.drains() || !own.hasUnappliedEntries()",
                    "true"))),
        new PlantedBug(
            "one disk is proof",
            "the WAL of one disk is said to have every acknowledged write",
            "disk.MajorityProof",
            "noLater >= QuorumRule.majority(voters.size())",
            "noLater >= 1"),
        new PlantedBug(
            "voters of the database",
            "a majority is counted among the voters that the database lists",
            List.of(
                new PlantedBug.Edit(
                    "disk.MajorityProof",
                    "List<MemberId> voters = votersOnRecord();",
                    "List<MemberId> voters = own.database().orElseThrow().voters();"),
                new PlantedBug.Edit(
                    "disk.MajorityProof", "database.voters().equals(votersOnRecord())", "true"))),
        new PlantedBug(
            "any moments",
            "members start on volumes of different moments",
            "bootstrap.FormerVoters",
            "!new OneHistory(whole).holds()",
            "whole.isEmpty()"),
        new PlantedBug(
            "not compared",
            "voters that start on former data are not compared",
            "internal.growth.HashChecks",
            "return owed ?",
            "return !owed && owed ?"),
        new PlantedBug(
            "sessions kept",
            "a rebuild that loses writes keeps the leases of sessions",
            "internal.rebuild.Extras",
            "recovery().longestSession();",
            "recovery().longestSession().filter(Duration::isZero);"),
        new PlantedBug(
            "any timeline",
            "a survivor is topped up from the log on record, even if that is from before a rebuild",
            "internal.rebuild.SurvivorTopUp",
            "log.isOf(context.known.dataDirectory())",
            "true"),
        new PlantedBug(
            "log believed",
            "the account names the end of the log on record, not the revision that was replayed",
            "internal.account.LossAccount",
            ".map(Replayed::revision)",
            ".map(any -> Math.max(data.revision(), Revisions.reached(record).max().orElse(0)))"),
        new PlantedBug(
            "log required",
            "a top-up that fails is tried again and again",
            "internal.rebuild.Extras",
            "if (SurvivorTopUp.fails(pod, tried)) {",
            "if (pod == null) {"),
        new PlantedBug(
            "less at once",
            "a restore pod that is refused is replaced by a smaller one without a wait",
            "internal.rebuild.Extras",
            ".since().plus(PATIENCE)",
            ".since()"),
        new PlantedBug(
            "unapproved restore",
            "a requested restore begins without an approval",
            "internal.plan.RestorePlan",
            "plan.isApproved() && ",
            ""),
        new PlantedBug(
            "restored again",
            "a request that was called off begins again",
            "internal.plan.RestorePlan",
            "now.record().incidentOf(point.request()).isEmpty()",
            "true"),
        new PlantedBug(
            "nothing kept",
            "a requested restore does not keep the former data",
            "internal.rebuild.Adoption",
            "Origin.of(context.plan).hasOriginal()",
            "context.plan.backup().isEmpty()"),
        new PlantedBug(
            "earlier backup",
            "a request is answered with a backup that began before it",
            "backup.Backups",
            "pod.requests()",
            "seen.requests().stream().map(BackupRequest::id).toList()"),
        new PlantedBug(
            "log pruned",
            "retention keeps only the log that continues the newest backup",
            "backup.Retention",
            ".min(",
            ".max("),
        new PlantedBug(
            "never ignored",
            "a member with bad data is replaced in mode Never",
            "internal.growth.Replacing",
            "() -> notAllowed(claim.get())",
            "() -> notAllowed(claim.get()).filter(NextStep::blocked)"),
        new PlantedBug(
            "approved in never",
            "an approved plan is carried out in mode Never",
            "internal.plan.Clearance",
            "wish().mode() == RecoveryWish.Mode.NEVER",
            "false"),
        new PlantedBug(
            "revoked logins",
            "a restore brings back the logins that were revoked since the backup",
            "internal.rebuild.FromBackup",
            "context.statefulSet.loginsRevokedAt()",
            "Optional.empty()"));
  }
}
