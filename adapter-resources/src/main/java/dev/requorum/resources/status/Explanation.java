package dev.requorum.resources.status;

import static dev.requorum.resources.status.Advice.toDo;

import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Kept;
import dev.requorum.ports.record.LastSeen;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.TopUp;
import dev.requorum.ports.record.UnusableBackup;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Says what a person at 3 a.m. needs to know of a cluster: whether it is available, what the
 * operator does or waits for, what to do, which plan waits for approval, and what was lost. The
 * same status and {@link Facts} always give the same text. It quotes messages, but never reads
 * them.
 */
final class Explanation {

  /**
   * The options of etcdctl over TLS. A pod of an earlier release needs them, and any other pod has
   * variables beside which etcdctl refuses them.
   */
  private static final String OVER_TLS =
      " $(kubectl -n %s get pod %s -o yaml | grep -q ETCDCTL_CERT || echo"
          + " --endpoints=https://localhost:2379 --cacert=/etc/etcd-certs/server/ca.crt"
          + " --cert=/etc/etcd-certs/server/tls.crt --key=/etc/etcd-certs/server/tls.key)";

  /**
   * What the round that writes a status knows, and the status has only in words.
   *
   * @param ofOneTurn whether the conditions and the record come from the same turn
   * @param waitsForData whether no member starts, for the cause that {@code Bootstrapped} names
   */
  record Facts(
      boolean ofOneTurn, Set<Alarm.Kind> alarms, boolean movesToTls, boolean waitsForData) {
    /** For a caller that has only the stored status. */
    static final Facts NONE = new Facts(false, Set.of(), false, false);
  }

  private final EtcdCluster cluster;
  private final RecoveryRecord record;
  private final Facts facts;
  private final StringBuilder text = new StringBuilder();
  private String last = "";

  private Explanation(EtcdCluster cluster, Facts facts) {
    this.cluster = cluster;
    this.record = cluster.recordOrEmpty();
    this.facts = facts;
  }

  static String of(EtcdCluster cluster, Facts facts) {
    Explanation explanation = new Explanation(cluster, facts);
    explanation.explain();
    return explanation.text.toString();
  }

  /** The lines that follow in a move. Only the round that wrote the status knows them. */
  static String ofMove(EtcdCluster cluster, List<String> plan, List<String> commands) {
    Explanation more = new Explanation(cluster, Facts.NONE);
    plan.forEach(sentence -> more.line("Plan", "%s.", sentence));
    commands.forEach(command -> more.line("Type", "  %s", command));
    return more.text.toString();
  }

  private void explain() {
    Condition available = cluster.condition("Available").orElse(null);
    if (available == null) {
      line("Available", "Unknown: no operator has observed this cluster yet.");
      line("To do", "Check that the operator runs and watches namespace %s.", cluster.namespace());
      return;
    }
    String since = available.getLastTransitionTime();
    line("Available", "%s since %s: %s", available.getStatus(), since, available.getMessage());
    ifTrue("Degraded").ifPresent(members -> line("Members", "%s", members.getMessage()));
    Stream.ofNullable(cluster.getStatus().members)
        .flatMap(List::stream)
        .filter(member -> member.disk != null)
        .sorted(Comparator.comparing(member -> String.valueOf(member.name)))
        .forEach(member -> line("Disks", "The disk of %s %s", member.name, member.disk));
    if (has(available, Reason.ALARM_RAISED)) {
      alarms();
    }
    warning("TLS", "CertificatesValid", Reason.CERTIFICATES_VALID);
    moveToTls();
    if (hasBackupToTell()) {
      warning("Backup", "BackedUp", Reason.BACKED_UP);
    }
    if (cluster
        .condition("LogCurrent")
        .filter(one -> "False".equals(one.getStatus()))
        .isPresent()) {
      warning("Log", "LogCurrent", Reason.LOG_CURRENT);
    }
    warning("Space", "SpaceLeft", Reason.DATABASE_HAS_ROOM);
    warning("Speed", "DisksFast", Reason.DISKS_FAST);
    warning("Access", "AccessEnforced", Reason.ACCESS_ENFORCED);
    warning("Secrets", "SecretsRotated", Reason.SECRETS_ROTATED);
    cluster.condition("Bootstrapped").ifPresent(this::firstData);
    record
        .ongoing()
        .filter(one -> one.dataLoss().isEmpty())
        .ifPresent(one -> unusableBackups("Backup", one));
    ifTrue("RecoveryBlocked").or(() -> cluster.condition("Progressing")).ifPresent(this::operator);
    List<Incident> open = record.incidents().filter(Incident::unacknowledged).toList();
    if (!open.isEmpty()) {
      loss(open.get(open.size() - 1), open.size() - 1);
    }
  }

  /** The condition then says which URLs clients can use. */
  private void moveToTls() {
    cluster
        .condition("CertificatesValid")
        .filter(found -> facts.movesToTls() && has(found, Reason.CERTIFICATES_VALID))
        .ifPresent(found -> line("TLS", "%s", found.getMessage()));
  }

  /** To wait for the first backup is no advice while no member has ever started. */
  private boolean hasBackupToTell() {
    var status = cluster.getStatus();
    boolean hadMembers = status.members != null && !status.members.isEmpty();
    var backup = status.backup;
    return hadMembers || (backup != null && (backup.latest != null || backup.failures != null));
  }

  /** CORRUPT comes first, since the commands for NOSPACE would disarm both alarms. */
  private void alarms() {
    if (facts.alarms().contains(Alarm.Kind.CORRUPT)) {
      line("To do", "Do not disarm the alarm. The member that etcd names in it may be sound");
    } else if (facts.alarms().contains(Alarm.Kind.NOSPACE)) {
      line("To do", "%s", toDo(Reason.ALARM_RAISED.word()));
      freeSpace();
    }
  }

  private void warning(String label, String type, Reason fine) {
    Condition found = cluster.condition(type).orElse(null);
    if (found != null && !has(found, fine)) {
      line(label, "%s", found.getMessage());
      line("To do", "%s", toDo(found.getReason()));
    }
  }

  /** Until the members start, the operator says the same. */
  private void firstData(Condition bootstrapped) {
    if (!facts.waitsForData()) {
      line("Data", "%s", bootstrapped.getMessage());
      advise(bootstrapped.getReason());
    }
  }

  private void advise(String reason) {
    if (!toDo(reason).isEmpty()) {
      line("To do", "%s", toDo(reason));
    }
  }

  private void freeSpace() {
    String leader =
        Stream.ofNullable(cluster.getStatus().members)
            .flatMap(List::stream)
            .filter(member -> member.isLeader != null && member.isLeader && member.name != null)
            .map(member -> member.name)
            .findFirst()
            .orElse(cluster.name() + "-0");
    boolean plain = cluster.getSpec() == null || cluster.getSpec().tls == null;
    String tls = plain ? "" : OVER_TLS.formatted(cluster.namespace(), leader);
    command(
        "ctl() { kubectl -n %s exec %s -- etcdctl%s \"$@\"; }", cluster.namespace(), leader, tls);
    command(
        "ctl compact $(ctl endpoint status --write-out=fields | awk '/\"Revision\"/ {print $3}')");
    command("ctl defrag --cluster --command-timeout=5m");
    command("ctl alarm disarm");
  }

  /** A condition that is older than the record may ask to approve a plan that is void. */
  private void operator(Condition now) {
    if (facts.ofOneTurn() || !mayAskForApproval(now)) {
      operator(now.getReason(), now.getMessage());
    } else if (record.ongoing().isPresent()) {
      operator(record.ongoing().get().reason().word(), record.ongoing().get().message());
    } else {
      cluster
          .condition("Progressing")
          .filter(other -> !mayAskForApproval(other))
          .ifPresent(other -> operator(other.getReason(), other.getMessage()));
    }
  }

  /** A plan also needs an approval if a member may have been alive after the loss. */
  private boolean mayAskForApproval(Condition condition) {
    return has(condition, Reason.AWAITING_APPROVAL)
        || (has(condition, Reason.MEMBER_UNREACHABLE) && openPlan().isPresent());
  }

  /** Empty if an approval would be for something else, such as replacing a member. */
  private Optional<RecoveryPlan> openPlan() {
    return record
        .ongoing()
        .filter(one -> one.phase() != Phase.SCALING_OUT && !one.abandoned())
        .flatMap(Incident::plan);
  }

  private void operator(String reason, String message) {
    Optional<RecoveryPlan> plan = openPlan();
    if (plan.isPresent() && Reason.AWAITING_APPROVAL.word().equals(reason)) {
      line("Operator", "%s", message);
      plan(plan.get());
    } else {
      line("Operator", "%s: %s", reason, message);
      advise(reason);
    }
  }

  private void plan(RecoveryPlan plan) {
    line(
        "Plan",
        "Rebuild the cluster from %s, which %s revision %d (%s). Later writes may be lost.",
        plan.source(),
        plan.survivor().answered() || plan.survivor().wasRead() ? "has" : "was last seen at",
        plan.survivor().revision(),
        plan.strategy().word());
    String kept = "%s was seen at revision %d. Its volume stays until the loss is acknowledged.";
    plan.passedOver().forEach(member -> line("Plan", kept, member.name(), member.revision()));
    plan.doubtfulVolumes()
        .forEach(name -> line("Plan", "PersistentVolume %s may have later writes.", name));
    line(
        "To do",
        "%s. If you cannot, approve the plan:",
        record.ongoing().flatMap(Incident::omittedLog).isPresent()
            ? "To keep any writes in a log, correct the cause and delete the restore pod"
            : "Bring members back, and nothing is lost");
    annotate(EtcdCluster.APPROVE_RECOVERY, plan.hash());
  }

  /** The one before it is shown when this one is acknowledged. */
  private void loss(Incident incident, int earlier) {
    DataLoss loss = incident.dataLoss().orElseThrow();
    if (incident.served()) {
      rebuild(incident, loss);
    } else {
      line("Lost", "%s.", loss.message());
    }
    if (earlier > 0) {
      line(
          "Lost",
          "Earlier losses that are not acknowledged: %d. The next one is shown after this one.",
          earlier);
    }
    line(
        "To do",
        "%s the loss. This deletes the former data:",
        isComplete(incident)
            ? "Acknowledge"
            : "Decide what to do about the lost writes. Then acknowledge");
    annotate(EtcdCluster.ACKNOWLEDGE_DATA_LOSS, incident.id());
  }

  private void rebuild(Incident incident, DataLoss loss) {
    line(
        "Lost",
        "%s at %s and was rebuilt from %s. Everything up to revision %d is kept.",
        incident
            .request()
            .map(one -> "The cluster was stopped for EtcdRestore " + one.name())
            .orElse("The cluster lost its quorum"),
        incident.detectedAt().truncatedTo(ChronoUnit.SECONDS),
        incident.plan().map(RecoveryPlan::source).orElse("a member"),
        loss.retainedRevision());
    incident
        .plan()
        .filter(plan -> !plan.why().isEmpty())
        .ifPresent(
            plan -> line("Lost", "%s was used, since %s.", plan.strategy().word(), plan.why()));
    unusableBackups("Lost", incident);
    Optional<Kept> kept = incident.restore().flatMap(RestoreTry::kept);
    incident
        .restore()
        .flatMap(RestoreTry::whyNotDrained)
        .ifPresent(why -> line("Lost", "The end of its log was not kept: %s", why));
    boolean complete = isComplete(incident);
    if (kept.isPresent() && !complete) {
      line("Lost", "Everything that this disk held is kept.");
    }
    if (complete) {
      line("Lost", "No acknowledged write is lost: it was the best of a majority of the disks.");
    } else if (loss.lostAtLeast() == 0) {
      line("Lost", "Later writes may be lost. No member was seen at a later revision.");
    } else if (loss.lostAtLeast() == 1) {
      line("Lost", "At least 1 later revision is lost.");
    } else {
      line("Lost", "At least %d later revisions are lost.", loss.lostAtLeast());
    }
    List<String> members = loss.lastSeen().stream().map(Explanation::seen).toList();
    line("Lost", "Before the loss: %s", String.join(", ", members));
    loss.original().ifPresent(where -> line("Lost", "The original data is kept: %s", where));
  }

  private static boolean isComplete(Incident incident) {
    return incident.served()
        && incident.dataLoss().orElseThrow().lostAtLeast() == 0
        && incident.restore().flatMap(RestoreTry::kept).equals(Optional.of(Kept.ALL_ACKNOWLEDGED));
  }

  private void unusableBackups(String label, Incident incident) {
    for (UnusableBackup one : incident.unusableBackups()) {
      line(
          label,
          "The backup of %s could not be restored: %s",
          one.backup().withoutLog().takenAt(),
          one.why());
    }
    incident
        .omittedLog()
        .flatMap(TopUp::whyNot)
        .ifPresent(why -> line(label, "The backup could not be restored with its log: %s", why));
  }

  private static String seen(LastSeen member) {
    return member.name()
        + (member.at().isPresent() || member.revision() > 0
            ? " at revision " + member.revision()
            : " was never seen")
        + member.volume().map(" (PersistentVolume %s is kept)"::formatted).orElse("");
  }

  private void annotate(String key, String value) {
    String annotate = "kubectl -n %s annotate etcdcluster %s %s=%s --overwrite";
    command(annotate, cluster.namespace(), cluster.name(), key, value);
  }

  private void command(String format, Object... values) {
    line("To do", "  " + format, values);
  }

  private void line(String label, String format, Object... values) {
    text.append(String.format(Locale.ROOT, "%-11s", label.equals(last) ? "" : label));
    text.append(String.format(Locale.ROOT, format, values)).append('\n');
    last = label;
  }

  private static boolean has(Condition condition, Reason reason) {
    return reason.word().equals(condition.getReason());
  }

  private Optional<Condition> ifTrue(String type) {
    return cluster.condition(type).filter(found -> "True".equals(found.getStatus()));
  }
}
