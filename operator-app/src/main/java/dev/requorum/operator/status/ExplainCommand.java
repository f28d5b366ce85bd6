package dev.requorum.operator.status;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.io.Resources;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Kept;
import dev.requorum.ports.record.LastSeen;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RestoreTry;
import dev.requorum.ports.record.UnusableBackup;
import io.fabric8.kubernetes.api.model.Condition;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says what a person at 3 a.m. needs to know of a cluster: whether it is available, what the
 * operator does or waits for, what to do, which plan waits for approval, and what was lost.
 * Everything comes from the EtcdCluster object, so the text is as old as its status. {@code
 * deploy/kubectl-requorum} runs this in a pod of the operator.
 */
public final class ExplainCommand {

  /**
   * The options of etcdctl over TLS. A pod of an earlier release needs them, and any other pod has
   * variables beside which etcdctl refuses them.
   */
  private static final String OVER_TLS =
      " $(kubectl -n %s get pod %s -o yaml | grep -q ETCDCTL_CERT || echo"
          + " --endpoints=https://localhost:2379 --cacert=/etc/etcd-certs/server/ca.crt"
          + " --cert=/etc/etcd-certs/server/tls.crt --key=/etc/etcd-certs/server/tls.key)";

  private final EtcdCluster cluster;
  private final PrintStream out;
  private String last = "";

  private ExplainCommand(EtcdCluster cluster, PrintStream out) {
    this.cluster = cluster;
    this.out = out;
  }

  /** Reads an EtcdCluster as JSON, and returns the exit code: 1 if the input is something else. */
  public static int run(InputStream in, PrintStream out, PrintStream err) {
    ObjectMapper json =
        new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    try {
      EtcdCluster cluster = json.readValue(in, EtcdCluster.class);
      if (cluster != null) {
        new ExplainCommand(cluster, out).explain();
        return 0;
      }
    } catch (IOException notACluster) {
      // the same advice as for the JSON value null
    }
    err.println(
        "explain: the input must be the JSON of an EtcdCluster, such as from kubectl get"
            + " etcdcluster demo -o json");
    return 1;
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
    if (hasBackupToTell()) {
      warning("Backup", "BackedUp", Reason.BACKED_UP);
    }
    warning("Space", "SpaceLeft", Reason.DATABASE_HAS_ROOM);
    warning("Speed", "DisksFast", Reason.DISKS_FAST);
    cluster.condition("Bootstrapped").ifPresent(this::firstData);
    cluster
        .recordOrEmpty()
        .ongoing()
        .filter(one -> one.dataLoss().isEmpty())
        .ifPresent(one -> unusableBackups("Backup", one));
    ifTrue("RecoveryBlocked").or(() -> cluster.condition("Progressing")).ifPresent(this::operator);
    cluster.recordOrEmpty().incidents().filter(Incident::unacknowledged).forEach(this::loss);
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
      advise(bootstrapped);
    }
  }

  private void advise(Condition about) {
    if (!toDo(about.getReason()).isEmpty()) {
      line("To do", "%s", toDo(about.getReason()));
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

  private void operator(Condition now) {
    Optional<RecoveryPlan> plan = cluster.recordOrEmpty().ongoing().flatMap(Incident::plan);
    if (plan.isPresent() && Reason.AWAITING_APPROVAL.word().equals(now.getReason())) {
      if (plan.get().backup().isPresent() || now.getMessage().contains("no majority is left")) {
        line("Operator", "%s", now.getMessage());
      }
      plan(plan.get());
      return;
    }
    line("Operator", "%s: %s", now.getReason(), now.getMessage());
    advise(now);
  }

  private void plan(RecoveryPlan plan) {
    line(
        "Plan",
        "Rebuild the cluster from %s, which %s revision %d (%s). Later writes are lost.",
        plan.source(),
        plan.survivor().answered() || plan.survivor().wasRead() ? "has" : "was last seen at",
        plan.survivor().revision(),
        plan.strategy().word());
    String kept = "%s was seen at revision %d. Its volume stays until the loss is acknowledged.";
    plan.passedOver().forEach(member -> line("Plan", kept, member.name(), member.revision()));
    line("To do", "Bring members back, and nothing is lost. If you cannot, approve the plan:");
    annotate(EtcdCluster.APPROVE_RECOVERY, plan.hash());
  }

  private void loss(Incident incident) {
    DataLoss loss = incident.dataLoss().orElseThrow();
    line(
        "Lost",
        "The cluster lost its quorum at %s and was rebuilt from %s. Everything up to revision %d is kept.",
        incident.detectedAt().truncatedTo(ChronoUnit.SECONDS),
        incident.plan().orElseThrow().source(),
        loss.retainedRevision());
    unusableBackups("Lost", incident);
    Optional<Kept> kept = incident.restore().flatMap(RestoreTry::kept);
    incident
        .restore()
        .flatMap(RestoreTry::whyNotDrained)
        .ifPresent(why -> line("Lost", "The end of its log was not kept: %s", why));
    kept.ifPresent(any -> line("Lost", "Everything that this disk held is kept."));
    boolean complete = loss.lostAtLeast() == 0 && kept.equals(Optional.of(Kept.ALL_ACKNOWLEDGED));
    if (complete) {
      line("Lost", "No acknowledged write is lost: it was the best of a majority of the disks.");
    } else if (loss.lostAtLeast() == 0) {
      line("Lost", "Later writes may be lost. No member was seen at a later revision.");
    } else if (loss.lostAtLeast() == 1) {
      line("Lost", "At least 1 later revision is lost.");
    } else {
      line("Lost", "At least %d later revisions are lost.", loss.lostAtLeast());
    }
    List<String> members = loss.lastSeen().stream().map(ExplainCommand::seen).toList();
    line("Lost", "Before the loss: %s", String.join(", ", members));
    loss.original().ifPresent(where -> line("Lost", "The original data is kept: %s", where));
    line(
        "To do",
        "%s the loss. This deletes the former data:",
        complete ? "Acknowledge" : "Decide what to do about the lost writes. Then acknowledge");
    annotate(EtcdCluster.ACKNOWLEDGE_DATA_LOSS, incident.id());
  }

  private void unusableBackups(String label, Incident incident) {
    for (UnusableBackup one : incident.unusableBackups()) {
      line(label, "The backup of %s could not be restored: %s", one.backup().takenAt(), one.why());
    }
  }

  private static String seen(LastSeen member) {
    return member.name()
        + (member.at().isPresent() ? " at revision " + member.revision() : " was never seen")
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
    out.printf("%-11s%s%n", label.equals(last) ? "" : label, format.formatted(values));
    last = label;
  }

  private Optional<Condition> ifTrue(String type) {
    return cluster.condition(type).filter(found -> "True".equals(found.getStatus()));
  }

  /** Quotes {@code docs/reasons.md}, which the build puts beside this class, without Markdown. */
  static String toDo(String reason) {
    var page = Resources.getResource(ExplainCommand.class, "reasons.md");
    try {
      return Resources.readLines(page, StandardCharsets.UTF_8).stream()
          .filter(row -> row.startsWith("| `" + reason + "` |"))
          .map(row -> row.split("\\|", -1)[3].strip())
          .map(cell -> cell.replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1").replaceAll("[*`]", ""))
          .findFirst()
          .orElse("");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
