package dev.requorum.operator.status;

import static dev.requorum.operator.status.Advice.toDo;

import dev.requorum.operator.api.EtcdCluster;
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
import io.fabric8.kubernetes.api.model.Condition;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says what a person at 3 a.m. needs to know of a cluster: whether it is available, what the
 * operator does or waits for, what to do, which plan waits for approval, and what was lost. The
 * same status always gives the same text.
 */
final class Explanation {

  private static final String APPROVAL = EtcdCluster.APPROVE_RECOVERY + "=";

  /**
   * The options of etcdctl over TLS. A pod of an earlier release needs them, and any other pod has
   * variables beside which etcdctl refuses them.
   */
  private static final String OVER_TLS =
      " $(kubectl -n %s get pod %s -o yaml | grep -q ETCDCTL_CERT || echo"
          + " --endpoints=https://localhost:2379 --cacert=/etc/etcd-certs/server/ca.crt"
          + " --cert=/etc/etcd-certs/server/tls.crt --key=/etc/etcd-certs/server/tls.key)";

  private final EtcdCluster cluster;
  private final RecoveryRecord record;
  private final boolean ofOneTurn;
  private final StringBuilder text = new StringBuilder();
  private String last = "";

  private Explanation(EtcdCluster cluster, boolean ofOneTurn) {
    this.cluster = cluster;
    this.record = cluster.recordOrEmpty();
    this.ofOneTurn = ofOneTurn;
  }

  /**
   * Returns the lines for a cluster.
   *
   * @param ofOneTurn whether its conditions and its record are known to come from the same turn
   */
  static String of(EtcdCluster cluster, boolean ofOneTurn) {
    Explanation explanation = new Explanation(cluster, ofOneTurn);
    explanation.explain();
    return explanation.text.toString();
  }

  /** The lines that follow in a move. Only the round that wrote the status knows them. */
  static String ofMove(EtcdCluster cluster, List<String> plan, List<String> commands) {
    Explanation more = new Explanation(cluster, true);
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
    Optional<String> degraded = ifTrue("Degraded").map(Condition::getMessage);
    degraded.ifPresent(members -> line("Members", "%s", members));
    Stream.ofNullable(cluster.getStatus().members)
        .flatMap(List::stream)
        .filter(member -> member.disk != null)
        .sorted(Comparator.comparing(member -> String.valueOf(member.name)))
        .forEach(member -> line("Disks", "The disk of %s %s", member.name, member.disk));
    if (Reason.ALARM_RAISED.word().equals(available.getReason())) {
      alarms(degraded.orElse(""));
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

  /** The condition names plain text only while the cluster moves away from it. */
  private void moveToTls() {
    cluster
        .condition("CertificatesValid")
        .filter(found -> Reason.CERTIFICATES_VALID.word().equals(found.getReason()))
        .map(Condition::getMessage)
        .filter(message -> message.contains("http://"))
        .ifPresent(message -> line("TLS", "%s", message));
  }

  /** To wait for the first backup is no advice while no member has ever started. */
  private boolean hasBackupToTell() {
    var status = cluster.getStatus();
    boolean hadMembers = status.members != null && !status.members.isEmpty();
    var backup = status.backup;
    return hadMembers || (backup != null && (backup.latest != null || backup.failures != null));
  }

  /** CORRUPT comes first, since the commands for NOSPACE would disarm both alarms. */
  private void alarms(String raised) {
    if (raised.contains(Alarm.Kind.CORRUPT.name())) {
      line("To do", "Do not disarm the alarm. The member that etcd names in it may be sound");
    } else if (raised.contains(Alarm.Kind.NOSPACE.name())) {
      line("To do", "%s", toDo(Reason.ALARM_RAISED.word()));
      freeSpace();
    }
  }

  private void warning(String label, String type, Reason fine) {
    Condition found = cluster.condition(type).orElse(null);
    if (found != null && !fine.word().equals(found.getReason())) {
      line(label, "%s", found.getMessage());
      line("To do", "%s", toDo(found.getReason()));
    }
  }

  /** Until the members start, the operator says the same. */
  private void firstData(Condition bootstrapped) {
    Optional<String> now = cluster.condition("Progressing").map(Condition::getMessage);
    if (!now.equals(Optional.of(bootstrapped.getMessage()))) {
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
    if (ofOneTurn || !asksForUnknownApproval(now)) {
      operator(now.getReason(), now.getMessage());
    } else if (record.ongoing().isPresent()) {
      operator(record.ongoing().get().reason().word(), record.ongoing().get().message());
    } else {
      cluster
          .condition("Progressing")
          .filter(other -> !asksForUnknownApproval(other))
          .ifPresent(other -> operator(other.getReason(), other.getMessage()));
    }
  }

  private boolean asksForUnknownApproval(Condition condition) {
    return asksForOtherThanPlan(String.valueOf(condition.getMessage()));
  }

  private boolean asksForOtherThanPlan(String message) {
    return message.contains(APPROVAL)
        && proposed().filter(plan -> message.contains(APPROVAL + plan.hash())).isEmpty();
  }

  private Optional<RecoveryPlan> proposed() {
    return record
        .ongoing()
        .filter(one -> one.phase() == Phase.DETECTING || one.reason() == Reason.AWAITING_APPROVAL)
        .flatMap(Incident::plan);
  }

  private void operator(String reason, String message) {
    Optional<RecoveryPlan> plan = proposed().filter(any -> !asksForOtherThanPlan(message));
    if (plan.isPresent() && Reason.AWAITING_APPROVAL.word().equals(reason)) {
      boolean onlyRepeatsPlan = plan.get().backup().isEmpty() && message.contains("To approve it");
      if (!onlyRepeatsPlan) {
        line("Operator", "%s", message);
      }
      plan(plan.get());
      return;
    }
    line("Operator", "%s: %s", reason, message);
    advise(reason);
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

  private Optional<Condition> ifTrue(String type) {
    return cluster.condition(type).filter(found -> "True".equals(found.getStatus()));
  }
}
