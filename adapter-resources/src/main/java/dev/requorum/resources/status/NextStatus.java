package dev.requorum.resources.status;

import static java.util.Objects.requireNonNullElse;

import com.google.common.base.Ascii;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.release.EtcdRelease;
import dev.requorum.fabric8.status.BackupStatus;
import dev.requorum.fabric8.status.BackupStatusMapper;
import dev.requorum.fabric8.status.RecoveryStatus;
import dev.requorum.fabric8.status.RecoveryStatusMapper;
import dev.requorum.ports.backup.BackupRecord;
import dev.requorum.ports.backup.StoredBackup;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.EtcdClusterStatus;
import dev.requorum.resources.api.EtcdClusterStatus.EtcdMemberStatus;
import dev.requorum.resources.api.EtcdClusterStatus.ExplanationStatus;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the next status of a cluster from the stored one and a report, without its record. */
record NextStatus(EtcdCluster cluster, StatusReport report, Instant now) {

  /** The API server refuses longer messages. */
  private static final int LONGEST_MESSAGE = 32_768;

  EtcdClusterStatus make() {
    EtcdClusterStatus before = requireNonNullElse(cluster.getStatus(), new EtcdClusterStatus());
    boolean hasBackups = cluster.getSpec() != null && cluster.getSpec().backup != null;
    boolean hasLog = hasBackups && cluster.getSpec().backup.continuous != null;
    boolean hasBootstrap = cluster.getSpec() != null && cluster.getSpec().bootstrap != null;
    EtcdClusterStatus next = report.turn.map(NextStatus::observed).orElseGet(() -> unseen(before));
    next.observedGeneration = cluster.getMetadata().getGeneration();
    next.currentVersion = report.turn.flatMap(NextStatus::version).orElse(before.currentVersion);
    next.clientURL = report.clientUrl(cluster).map(URI::toString).orElse(null);
    next.backup = hasBackups ? report.backup.orElse(before.backup) : withoutSchedule();
    next.rotation = report.rotation.orElse(before.rotation);
    next.conditions =
        Stream.of(Finding.Type.values())
            .filter(type -> hasBackups || type != Finding.Type.BACKED_UP)
            .filter(type -> hasLog || type != Finding.Type.LOG_CURRENT)
            .filter(type -> hasBootstrap || type != Finding.Type.BOOTSTRAPPED)
            .filter(type -> cluster.hasAuth() || type != Finding.Type.AUTHENTICATION_ON)
            .filter(
                type ->
                    type != Finding.Type.ACCESS_ENFORCED
                        || (cluster.hasAuth() && cluster.getSpec().asksForAuthentication()))
            .map(type -> finding(type).map(this::condition).or(() -> stored(type)))
            .flatMap(Optional::stream)
            .toList();
    next.explanation = explanation(next, before.recovery);
    return next;
  }

  /** A turn may have stored another record since the cluster was read. */
  private ExplanationStatus explanation(EtcdClusterStatus next, RecoveryStatus read) {
    EtcdClusterStatus whole = StatusWriter.JSON.convertValue(next, EtcdClusterStatus.class);
    whole.recovery =
        report
            .turn
            .map(Turn::record)
            .filter(record -> !record.equals(cluster.recordOrEmpty()))
            .map(RecoveryStatusMapper::toStatus)
            .orElse(read);
    EtcdCluster after = new EtcdCluster();
    after.setMetadata(cluster.getMetadata());
    after.setSpec(cluster.getSpec());
    after.setStatus(whole);
    ExplanationStatus explanation = new ExplanationStatus();
    explanation.text =
        Explanation.of(after, report.facts())
            + Explanation.ofMove(after, report.plan, report.commands);
    explanation.basis = ExplanationBasis.of(whole);
    return explanation;
  }

  /** The backups that exist are remembered, also while no new ones are made. */
  private @Nullable BackupStatus withoutSchedule() {
    List<StoredBackup> backups = cluster.backupRecord().backups();
    return backups.isEmpty()
        ? null
        : BackupStatusMapper.toStatus(BackupRecord.empty().withBackups(backups));
  }

  private Optional<Finding> finding(Finding.Type type) {
    return type == Finding.Type.READY
        ? Optional.of(new Readiness(cluster, report).finding())
        : report.finding(type);
  }

  private Optional<Condition> stored(Finding.Type type) {
    return cluster.condition(type.word());
  }

  private Condition condition(Finding finding) {
    return new ConditionBuilder()
        .withType(finding.type().word())
        .withStatus(finding.truth().word())
        .withReason(finding.reason().word())
        .withMessage(Ascii.truncate(finding.message(), LONGEST_MESSAGE, "..."))
        .withObservedGeneration(cluster.getMetadata().getGeneration())
        .withLastTransitionTime(
            stored(finding.type())
                .filter(before -> finding.truth().word().equals(before.getStatus()))
                .map(Condition::getLastTransitionTime)
                .orElse(now.truncatedTo(ChronoUnit.SECONDS).toString()))
        .build();
  }

  /** Lists the members that a quorum lists now, or else those that it listed last. */
  private static EtcdClusterStatus observed(Turn turn) {
    EtcdClusterStatus next = new EtcdClusterStatus();
    WorkloadView workload = turn.observation().workload();
    workload
        .statefulSet()
        .value()
        .ifPresent(set -> next.currentReplicas = set.map(s -> s.window().replicas()).orElse(0));
    next.readyReplicas = workload.pods().value().map(NextStatus::ready).orElse(null);
    next.leaderID = turn.assessment().leader().map(MemberId::toString).orElse(null);
    var listed = turn.assessment().members();
    next.memberCount = listed.map(List::size).orElse(null);
    var known = turn.record().lastKnown().members();
    next.members =
        listed.isPresent()
            ? listed.get().stream()
                .map(m -> member(turn, m.id(), m.podName(), m.learner()))
                .toList()
            : known.stream().map(m -> member(turn, m.id(), m.name(), m.learner())).toList();
    return next;
  }

  private static int ready(List<PodView> pods) {
    return (int) pods.stream().filter(pod -> pod.ready() && !pod.terminating()).count();
  }

  /** A member is healthy only if it answered under its own id. */
  private static EtcdMemberStatus member(Turn turn, MemberId id, String name, boolean learner) {
    Optional<MemberStatus> answer = answers(turn).filter(one -> one.id().equals(id)).findFirst();
    EtcdMemberStatus member = new EtcdMemberStatus();
    member.id = id.toString();
    member.name = name.isEmpty() ? null : name;
    member.version = answer.map(MemberStatus::version).orElse(null);
    member.isHealthy = answer.map(status -> status.errors().isEmpty()).orElse(false);
    member.isLearner = learner;
    member.isLeader = turn.assessment().leader().equals(Optional.of(id));
    member.disk = answer.isPresent() ? null : turn.disks().describe(id).orElse(null);
    return member;
  }

  private static Optional<String> version(Turn turn) {
    return answers(turn)
        .flatMap(status -> EtcdRelease.parse(status.version()).stream())
        .min(Comparator.naturalOrder())
        .map(EtcdRelease::toString);
  }

  private static Stream<MemberStatus> answers(Turn turn) {
    return turn.observation().etcd().answers().values().stream()
        .flatMap(answer -> answer.status().value().stream());
  }

  /** Members that were not observed are not healthy. */
  private static EtcdClusterStatus unseen(EtcdClusterStatus before) {
    EtcdClusterStatus next = new EtcdClusterStatus();
    next.currentReplicas = before.currentReplicas;
    next.readyReplicas = before.readyReplicas;
    if (before.members != null) {
      next.members =
          List.of(StatusWriter.JSON.convertValue(before.members, EtcdMemberStatus[].class));
      for (EtcdMemberStatus copy : next.members) {
        copy.isHealthy = false;
        copy.isLeader = false;
        copy.disk = null;
      }
    }
    return next;
  }
}
