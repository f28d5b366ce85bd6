package dev.requorum.programs.ship;

import com.google.common.base.Stopwatch;
import dev.requorum.jetcd.MemberRevisions;
import dev.requorum.jetcd.RevisionStream;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.ClusterId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Function;

/**
 * The member that the log follows. Methods throw {@link PortFailure} if it fails.
 *
 * @param mayLead whether it is followed even as the leader
 * @param patience for a member that is busy, and for a watch that is silent
 * @param onFailure called each time that a question fails
 */
record FollowedMember(
    MemberRevisions questions, boolean mayLead, Duration patience, Runnable onFailure) {
  /** It is the leader, which has the most work already. */
  static final class Leads extends Exception {
    private static final long serialVersionUID = 1L;
  }

  String name() {
    return questions.member().name();
  }

  /** It asks for no fragments: etcd's work for them grows with the square of their changes. */
  RevisionStream watchFrom(long revision) {
    return new RevisionStream(
        questions.channels(),
        questions.member(),
        revision,
        Integer.MAX_VALUE,
        RevisionStream.Answers.WHOLE,
        InstantSource.system());
  }

  /** The revision that a quorum of this cluster confirms. */
  long revisionOf(ClusterId cluster) throws Leads {
    MemberRevisions.Standing answer = ask(member -> standingIn(cluster, member));
    if (answer.leads() && !mayLead) {
      throw new Leads();
    }
    return answer.confirmed().revision();
  }

  /** Asks once, and fails if the member is not of this cluster. */
  static MemberRevisions.Standing standingIn(ClusterId cluster, MemberRevisions questions) {
    MemberRevisions.Standing answer = questions.standing();
    if (!answer.confirmed().cluster().equals(cluster)) {
      throw new PortFailure("follow " + questions.member().name(), "it belongs to another cluster");
    }
    return answer;
  }

  /**
   * Asks again while the member is only busy. A large deletion keeps all members from answering for
   * seconds, and the next one would have to load it again.
   */
  <T> T ask(Function<MemberRevisions, T> question) {
    Stopwatch waited = Stopwatch.createStarted();
    while (true) {
      Stopwatch asked = Stopwatch.createStarted();
      try {
        return question.apply(questions);
      } catch (PortFailure e) {
        boolean refused = asked.elapsed().compareTo(MemberRevisions.BOUND.dividedBy(2)) < 0;
        onFailure.run();
        if (refused || waited.elapsed().compareTo(patience) > 0 || !questions.hasLeader()) {
          throw e;
        }
      }
    }
  }
}
