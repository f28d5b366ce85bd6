package dev.requorum.core.internal.move;

import dev.requorum.core.Messages;
import dev.requorum.core.internal.Sha256;
import dev.requorum.core.move.MoveGoal;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.move.MoveRecord;
import dev.requorum.ports.move.OldMember;
import dev.requorum.ports.move.SourceObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The plan of a move. Its hash covers the source's members, the settings of the new ones, and all
 * that the plan says, so an approval is void if one of them changes.
 *
 * @param begun the first record, if nothing is in the way and the plan is approved
 */
public record MovePlan(
    Optional<MoveRecord> begun,
    Reason reason,
    String message,
    List<String> lines,
    List<String> commands) {

  public static MovePlan of(Survey seen) {
    MoveGoal goal = seen.goal();
    List<Obstacle> obstacles = new SourceChecks(seen, goal).obstacles();
    if (!obstacles.isEmpty()) {
      return new MovePlan(
          Optional.empty(),
          Reason.MOVE_REFUSED,
          obstacles.get(0).message(),
          obstacles.stream().skip(1).map(Obstacle::message).toList(),
          obstacles.stream().flatMap(one -> one.commands().stream()).toList());
    }
    ClusterId source = seen.statuses().findFirst().orElseThrow().clusterId();
    List<String> lines = Stream.concat(steps(seen), warnings(seen)).toList();
    String hash = Sha256.toApprove(List.of(goal.ref(), source, seen.members(), lines).toString());
    if (!goal.approved().equals(Optional.of(hash))) {
      return new MovePlan(
          Optional.empty(),
          Reason.MOVE_PLANNED,
          "Nothing is changed until the plan of the move is approved with %s=%s"
              .formatted(MoveGoal.APPROVED_BY, hash),
          lines,
          List.of(Commands.approve(goal.ref(), hash)));
    }
    var plan =
        new MoveRecord.Plan(hash, goal.settings(), source, seen.members().size(), services(seen));
    return new MovePlan(
        Optional.of(MoveRecord.begin(plan, seen.members())),
        Reason.MOVING,
        "The move is approved",
        List.of(),
        List.of());
  }

  /** A selector finds only pods of its own namespace. */
  private static Map<String, Map<String, String>> services(Survey seen) {
    Map<String, Map<String, String>> services =
        new TreeMap<>(seen.selectors().value().orElseThrow());
    services
        .keySet()
        .retainAll(
            set(seen)
                .filter(any -> seen.access().isInOwnNamespace())
                .map(SourceObjects.OldSet::services)
                .orElse(Set.of()));
    return services;
  }

  private static Optional<SourceObjects.OldSet> set(Survey seen) {
    return seen.set().value().orElseThrow();
  }

  private static Stream<String> steps(Survey seen) {
    return Stream.of(
        "New members (%s) take the place of %s, one at a time"
            .formatted(
                seen.goal().settings(),
                Messages.names(seen.members().stream().map(OldMember::name).sorted().toList())),
        seen.goal().awaitsBackup()
            ? "A backup of the source is made first"
            : "No backup is made first, since the manifest has no spec.backup",
        "You will be asked to %s, and to point %s at the new members"
            .formatted(
                set(seen)
                    .map(set -> "scale StatefulSet %s down".formatted(set.ref()))
                    .orElse("stop each old member"),
                services(seen).isEmpty()
                    ? "the clients"
                    : "Service " + String.join(", ", services(seen).keySet())),
        "The old members must reach %s and its siblings. A new member votes only when all are connected to it"
            .formatted(seen.goal().cluster().peerUrl(0)),
        "No member joins or stops before all voters are found to have the same data",
        "Options of the source, such as its compaction, are not copied. Put them into the manifest. If the source sets --heartbeat-interval or --election-timeout, new members need the same, or they keep losing their leader",
        "A NetworkPolicy that selects the old pods does not protect the new ones, which serve the same data. Write one for them that also admits the old members. spec.networkPolicy can follow after the move");
  }

  private static Stream<String> warnings(Survey seen) {
    List<String> lines = new ArrayList<>();
    if (seen.members().size() == 1) {
      lines.add(
          "Until the second new member votes, the cluster needs both the old member and the first new one");
    }
    if (seen.hasAuthentication()) {
      lines.add(
          "Users and passwords stay, but tokens of the old members may not work at the new ones. Clients then log in again, and may have to open their watches again");
      lines.add(guessableTokens(seen.goal().members()));
    }
    if (seen.hasTls()) {
      lines.add(
          "The names that clients use must be among the altNames of spec.tls"
              + (seen.goal().members().certificateUser().isPresent()
                  ? ", and each client needs a certificate"
                  : ""));
    } else if (seen.members().stream().anyMatch(one -> "https".equals(one.peerUrl().getScheme()))) {
      lines.add(
          "The old peers use TLS without checking each other. The new ones listen in plain text until you add spec.tls, after the move");
    }
    if (seen.v2Keys().value().orElseThrow()) {
      lines.add(
          "The source has keys of the v2 API. Members serve them only with --enable-v2, no backup or rebuild keeps them, and etcd 3.6 does not start with them");
    }
    return Stream.concat(
        lines.stream(),
        set(seen).stream()
            .flatMap(set -> set.traits().stream())
            .sorted()
            .flatMap(MovePlan::warning));
  }

  /**
   * See {@link dev.requorum.core.access.GuessableTokens}. etcd does not tell its kind of tokens.
   */
  private static String guessableTokens(MoveGoal.NewMembers members) {
    return members.certificateUser().isPresent()
        ? "If the source has --auth-token=jwt, each login with a password there makes a token that a client with a certificate can guess at the new members. They restart after the move, which ends these tokens"
        : "Unless the source has --auth-token=jwt, as Bitnami's chart does, each login with a password at a new member makes a token that anybody can guess at the old members. Give them that option first, or keep strangers away until they have stopped";
  }

  private static Stream<String> warning(SourceObjects.Trait trait) {
    return switch (trait) {
      case HELM ->
          Stream.of(
              "Suspend Helm and GitOps for the source. They would start old pods again, and point the Service back");
      case BITNAMI ->
          Stream.of(
              "Since version 11 of Bitnami's chart, each helm upgrade removes the new members, and a removed pod that starts again joins as a voter");
      case STOP_HOOK ->
          Stream.of(
              "The old pods have a preStop hook. If it removes their member, as Bitnami's does, any restart of the last old pod ends the way back");
      case ETCD_CLUSTER ->
          Stream.of(
              "Keep the old EtcdCluster paused, and delete it after the move. The logins of its EtcdUsers end with the move, so create EtcdUsers of this cluster");
      case DISASTER_RECOVERY, DELETES_CLAIMS, OPERATED -> Stream.empty();
    };
  }
}
