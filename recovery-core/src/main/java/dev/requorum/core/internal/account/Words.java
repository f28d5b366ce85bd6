package dev.requorum.core.internal.account;

import dev.requorum.core.Messages;
import dev.requorum.core.internal.PlannedData;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.record.PassedOver;
import dev.requorum.ports.record.RecoveryPlan;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The parts of messages that several decisions share. All other sentences are written where they
 * are used.
 *
 * <p>A message gives the state and what to do, in at most two sentences and {@value #LONGEST}
 * characters. It begins with a capital letter and ends without a period, so that a cause can
 * follow.
 */
public final class Words {

  /** The maximum length of a message, with names of usual length. */
  public static final int LONGEST = 250;

  /** Why no member starts on former data as it is. */
  public static final String DIFFERENT_MOMENTS =
      "the volumes are of different moments, and cannot be one history";

  private static final int LONGEST_QUOTE = 100;

  private Words() {}

  /** Shortens a long message from Kubernetes or etcd. */
  public static String quote(String said) {
    return said.length() <= LONGEST_QUOTE ? said : said.substring(0, LONGEST_QUOTE - 1) + "…";
  }

  /**
   * Puts the words of another program into a message. If they do not fit, their middle is left out,
   * because most errors begin with what was tried and end with the cause.
   */
  public static String around(String before, String said, String after) {
    int room = Math.max(LONGEST_QUOTE, LONGEST - before.length() - after.length());
    int half = (room - 1) / 2;
    String fitted =
        said.length() <= room
            ? said
            : said.substring(0, half) + "…" + said.substring(said.length() - half);
    return before + fitted + after;
  }

  /** A clause with its comma, or nothing if the plan is not known to lose revisions. */
  public static String losing(RecoveryPlan plan, RecoveryRecord record) {
    PlannedData data = new PlannedData(plan);
    long lost = Revisions.lostAtLeast(record, plan, data.revision());
    return data.isExact() && !plan.drains() && lost > 0 ? ", losing " + atLeast(lost) : "";
  }

  public static String atRevisions(List<PassedOver> members) {
    return Messages.names(
        members.stream().map(m -> "%s (revision %d)".formatted(m.name(), m.revision())).toList());
  }

  /** Names the cause of the first unknown fact; empty if all are known. */
  public static Optional<String> unreadable(String what, Fact<?>... facts) {
    return Stream.of(facts)
        .flatMap(fact -> fact.why().stream())
        .findFirst()
        .map(why -> "%s cannot be read: %s".formatted(what, quote(why)));
  }

  public static String noSurvivor() {
    return "No member is known to have data that can be used. Bring a member back with its volume, or"
        + " restore from a backup";
  }

  /** In a few words, such as {@code Restore from demo-1 at revision 7}. */
  public static String plan(RecoveryPlan plan) {
    return choice(plan)
        + (plan.passedOver().isEmpty() ? "" : ", passing over " + atRevisions(plan.passedOver()));
  }

  public static String choice(RecoveryPlan plan) {
    PlannedData data = new PlannedData(plan);
    return "%s from %s%s at revision %d"
        .formatted(
            plan.strategy().word(),
            plan.source(),
            data.isExact() || data.survivor().orElseThrow().wasRead() ? "" : ", last seen",
            data.revision());
  }

  public static String silentNodes(List<String> nodes) {
    return (nodes.size() == 1
            ? "its node %s does not report. If it is certainly off, delete it or taint it with %s"
            : "nodes %s do not report. If certainly off, delete them or taint them with %s")
        .formatted(Messages.names(nodes), "node.kubernetes.io/out-of-service");
  }

  public static String podDown(String why) {
    return "its pod does not run" + because(why);
  }

  public static String because(String why) {
    return why.isEmpty() ? "" : " (%s)".formatted(quote(why));
  }

  public static String volumeDeleted(String volume) {
    return "its volume %s was deleted".formatted(volume);
  }

  public static String impostor(MemberStatus other) {
    return "member %s of cluster %s answers in its place".formatted(other.id(), other.clusterId());
  }

  /**
   * @param name empty for the volume's top directory
   */
  public static String directory(Optional<String> name) {
    return name.map("directory "::concat).orElse("the top directory");
  }

  public static String serves(String survivor) {
    return "%s serves again, and the other members are added".formatted(survivor);
  }

  public static String atLeast(long revisions) {
    return "at least %d %s".formatted(revisions, revisions == 1 ? "revision" : "revisions");
  }

  public static String goesBack(RecoveryPlan plan) {
    return "All members stop, and the cluster goes back to %s, as %s asks"
        .formatted(plan.source(), quote(plan.request().orElseThrow().name()));
  }
}
