package dev.requorum.resources.status;

import dev.requorum.core.Messages;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.kubernetes.PodView;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.Missing;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Puts into words what a turn found wrong with members. Each text is empty if nothing is. */
record MemberTroubles(Turn turn) {

  /** Missing members are named without details where those would make a message longer. */
  private static final int ROOM = 180;

  List<PodView> unstartedPods() {
    return turn.observation().workload().pods().value().orElse(List.of()).stream()
        .filter(pod -> pod.lastingTrouble().isPresent() && !isKeptOut(pod.name()))
        .toList();
  }

  /**
   * Whether the seal keeps this pod from starting, as it should: its member has lost its volume, or
   * has not joined yet.
   */
  private boolean isKeptOut(String name) {
    LastKnown known = turn.record().lastKnown();
    boolean hasNoData =
        turn.assessment().missing(Missing.GONE).stream()
                .anyMatch(voter -> voter.name().equals(name))
            || known.members().stream()
                .noneMatch(
                    one -> one.name().equals(name) && (!one.learner() || one.seenAt().isPresent()));
    return known.bootstrapped()
        && hasNoData
        && turn.observation().workload().pod(name).filter(PodView::hasCrashed).isPresent();
  }

  /** Names the pods that do not start or cannot be created, in one clause for each cause. */
  String unstarted() {
    WorkloadView workload = turn.observation().workload();
    Set<String> names = new TreeSet<>(workload.causes().keySet());
    unstartedPods().forEach(pod -> names.add(pod.name()));
    names.removeIf(this::isKeptOut);
    List<String> clauses = new ArrayList<>();
    for (String cause : names.stream().map(workload::whyDown).distinct().toList()) {
      var pods = names.stream().filter(name -> workload.whyDown(name).equals(cause)).toList();
      String verb = pods.size() == 1 ? "does" : "do";
      clauses.add("%s %s not start: %s".formatted(Messages.names(pods), verb, cause));
    }
    return String.join("; ", clauses);
  }

  /** Names the voters that do not answer. It adds why, if that fits and was not said before. */
  String missing(String said) {
    boolean saidUnreachable = turn.decision().reason() == Reason.MEMBER_UNREACHABLE;
    StringBuilder text = new StringBuilder();
    for (Voter voter : turn.assessment().missing()) {
      Missing kind = voter.whyMissing().orElseThrow().kind();
      text.append(text.isEmpty() ? "" : "; ").append(voter.name());
      text.append(
          switch (kind) {
            case GONE -> " is gone";
            case DOWN -> " is down";
            case UNREACHABLE ->
                turn.observation().etcd().refusal(voter.name()).isPresent()
                    ? " is alive"
                    : " does not answer, but may be alive";
          });
      String why = voter.detail();
      boolean isSaid =
          (said + text).contains(why) || (kind == Missing.UNREACHABLE && saidUnreachable);
      if (!isSaid && text.length() + why.length() <= ROOM) {
        text.append(": ").append(why);
      }
    }
    return text.toString();
  }

  String errors() {
    List<String> clauses = new ArrayList<>();
    turn.assessment().alarms().stream().map(this::inWords).distinct().forEach(clauses::add);
    for (Voter voter : turn.assessment().voters()) {
      voter.status().stream()
          .flatMap(status -> status.errors().stream())
          .filter(error -> Alarm.of(error).isEmpty())
          .forEach(error -> clauses.add(voter.name() + " reports: " + error));
    }
    return String.join("; ", clauses);
  }

  /** The member that the alarm CORRUPT names may be sound, so it is left out. */
  private String inWords(Alarm alarm) {
    String member =
        turn.assessment().voter(alarm.member()).map(Voter::name).orElse("member " + alarm.member());
    return switch (alarm.kind()) {
      case NOSPACE -> member + " has alarm NOSPACE: its database is full";
      case CORRUPT -> "etcd has raised the alarm CORRUPT: members may have different data";
    };
  }
}
