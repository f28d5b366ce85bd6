package dev.requorum.core.internal.plan;

import static dev.requorum.core.model.Expected.assertStep;
import static dev.requorum.ports.Copy.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.record.Survivor;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S12")
@Tag("S26")
@DisplayName("S12, S26: the survivor")
class SurvivorChoiceTest {

  @Table(
      """
      0 3 runs                                | 0
      # raft term before raft index before revision
      3 at 3/50/41                            | 3
      3 at 3/51/39                            | 3
      3 at 4/49/39                            | 3
      # the fresher one has not the cluster's data
      3 at 3/60/60; 3 is corrupt              | 0
      3 at 3/60/60; 3 new volume              | 0
      3 at 3/60/60; 3 answers as of cluster 9 | 0
      0 at 9/0/0                              | 3
      # the alarm CORRUPT may name a sound member, which is better than none
      0 gone; 3 is corrupt                    | 3
      # other alarms do not disqualify
      0 3 lists 1 as corrupt                  | 0
      0 has no space                          | 0
      0 differed 1 times                      | 3
      # by the last entry on the disk, whether its etcd runs or not
      3 down; 3 log to 3/51                | 3
      3 down; 3 disk at 4/49/39            | 3
      3 log to 3/51                        | 3
      0 log to 3/52; 3 down; 3 log to 3/51 | 0
      0 3 down; 3 disk whole               | 3
      # by its database if its WAL is damaged, and not at all without a database of its own
      3 down; 3 disk at 3/51/41; 3 WAL damaged  | 3
      3 down; 3 log to 3/51; 3 WAL damaged      | 0
      3 down; 3 log to 3/51; 3 database damaged | 0
      0 3 down; 3 disk of 1
      0 3 down; 3 disk at 0/0/1
      0 3 down; 3 disk whole; 3 new volume
      # of equal logs: one that answers, one that waits for a leader, the higher revision
      0 down; 0 disk at 3/50/41                 | 3
      0 down; 3 restarted; 0 3 disk whole       | 3
      0 3 down; 0 disk whole; 3 disk at 3/50/41 | 3
      # a human chooses, unless the choice was made while there was a quorum
      survivor 3                 | 3
      survivor 3; 3 restarted    | 3
      survivor 3; choice 3 spent | 0
      survivor 3; choice 0 spent | 3
      survivor 3; 3 down
      survivor 1
      # a voter on record has not heard of its promotion
      0 down; 3 answers as a learner | 3
      # a learner on record is not chosen while it answers as a learner
      3 a learner; on record; 3 a member; 3 at 3/60/60; 3 answers as a learner | 0
      # nobody
      3 a learner; on record; 3 a member; 0 down; 3 answers as a learner
      0 at 9/0/5; 3 down
      0 3 down
      0 at 9/0/0; 3 at 3/5/0
      """)
  @DisplayName("among voters 0 and 3 of five, the others gone")
  void freshest(String given, Integer ordinal) {
    Look look = Look.of("5 voters; no leader; 1 2 4 gone; " + given);

    assertThat(choose(look, look.assess()).map(Survivor::ordinal))
        .isEqualTo(Optional.ofNullable(ordinal));
  }

  @Table(
      """
      lost; 2 restarted                                         | true
      lost; 2 restarted; 2 volume bound again                   | true
      # a voter that was added by hand is not waited for
      7 votes elsewhere; on record; lost; 2 restarted           | true
      # another one may have more
      no leader; 0 gone; 1 2 restarted                          | false
      no leader; 0 gone; 1 down; 2 restarted                    | false
      no leader; 0 gone; 1 unreachable; 2 restarted             | false
      # it has not its data, or was never seen with any
      lost; 2 restarted; 2 new volume                           | false
      lost; 2 restarted on other data                           | false
      lost; 2 restarted; 2 last seen at revision 0              | false
      1 voter; no leader; 0 restarted                           | false
      # a former member still answers, and speaks of other voters than the recorded ones
      4 voters; lost; 2 restarted; 3 not a member; 3 at 3/50/40 | false
      # a learner neither stands in the way nor is chosen
      3 a learner; on record; lost; 2 3 restarted               | true
      3 a learner; on record; lost; 2 gone; 3 restarted         | false
      """)
  @DisplayName("is a voter that was restarted without a quorum only if all others are gone")
  void waiting(Look look, boolean chosen) {
    assertThat(choose(look, look.assess()))
        .isEqualTo(
            chosen
                ? Optional.of(Survivor.lastSeenAt(Look.id(2), "demo-2", 2, 40))
                : Optional.empty());
  }

  @Table(
      """
      1 gone                     | true  | wait  | WAITING_GRACE_PERIOD
      1 down; 1 database damaged | true  | wait  | WAITING_GRACE_PERIOD
      1 down                     | false | block | SINGLE_MEMBER        | demo-0 sees no leader, and needs the vote of demo-1...
      1 down; 1 disk whole       | false | block | SINGLE_MEMBER
      """)
  @DisplayName("is the only voter on record if it waits for a learner that cannot come back")
  void besideAPromotedLearner(
      String learner, boolean chosen, String act, Reason reason, String message) {
    Look look =
        Look.of("1 voter; 1 a learner; 1 runs; on record; no leader; 0 restarted").but(learner);

    assertThat(choose(look, look.assess()).map(Survivor::name))
        .isEqualTo(chosen ? Optional.of("demo-0") : Optional.empty());
    assertStep(look.decide(look.record()), act, reason, message);
  }

  @Test
  @DisplayName(
      "equals: the lowest ordinal, whatever the member ids are; who runs elsewhere is none")
  void byOrdinal() {
    Look look =
        Look.of("5 voters; nothing on record; 9 new volume").volume(9, "member", "elsewhere");
    MemberStatus equal = look.seen().etcd().status("demo-3").orElseThrow();
    List<Voter> voters =
        List.of(
            Voter.up(Look.id(3), "demo-3", equal),
            Voter.up(Look.newId(0), "demo-0", equal),
            Voter.up(Look.newId(9), "elsewhere", equal));

    assertThat(choose(look, with(look.assess(), "voters", voters)).map(Survivor::id))
        .contains(Look.newId(0));
  }

  private static Optional<Survivor> choose(Look look, Assessment loss) {
    return SurvivorChoice.choose(with(look.situation(), "assessment", loss));
  }
}
