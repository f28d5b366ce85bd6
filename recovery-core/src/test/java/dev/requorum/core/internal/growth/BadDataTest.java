package dev.requorum.core.internal.growth;

import static dev.requorum.core.model.Expected.assertSays;
import static dev.requorum.core.model.Expected.assertStep;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Decision;
import dev.requorum.core.internal.account.Announcements;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.core.model.Table;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Replacement;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The next step for a member with bad data, while the cluster has a quorum")
class BadDataTest {
  private static final String CRASHES = "1 down; 1 crashed once; ";
  private static final String DAMAGED = CRASHES + "1 database damaged; ";

  @Table(
      """
      1 database damaged                | SetAside demo-1 claim-1 | MEMBER_REPLACED | The disk of demo-1 has a damaged database. The member is replaced, and its volume is kept
      1 WAL damaged; 1 volume MOUNTABLE | SetAside demo-1 claim-1 | MEMBER_REPLACED | ...has a damaged WAL...PersistentVolume pv-1 is kept
      1 disk empty                      | SetAside demo-1 claim-1 | MEMBER_REPLACED | ...is empty...
      # a crash alone is not enough
      1 disk whole     | wait | MEMBER_UNHEALTHY
      1 being read     | wait | MEMBER_UNHEALTHY
      1 reading failed | wait | MEMBER_UNHEALTHY
      1 disk of 2      | wait | MEMBER_UNHEALTHY
      # a learner that never answered has an empty disk by rights
      1 a learner; on record; 1 down; 1 disk empty | SetAside demo-1 claim-1 | MEMBER_REPLACED
      1 a learner; 1 down; on record; 1 disk empty | wait                    | MEMBER_UNHEALTHY
      # a learner is promoted before a voter is replaced
      size 4; pods 0 to 3; 3 a learner; on record; 1 database damaged | Promote 103 | PROMOTING
      """)
  @Tag("D02")
  @DisplayName("demo-1 crashes, and is replaced only if its disk is shown to be damaged:")
  void crashes(String given, String act, Reason reason, String message) {
    assertStep(Look.of(CRASHES + given).growth(), act, reason, message);
  }

  @Table(
      """
      one claim for all  | wait | MEMBER_DAMAGED | ...It has no claim that could be set aside, so replace it by hand
      1 no pod           | wait | MEMBER_DAMAGED | ...replace it by hand
      1 claim never seen | wait | MEMBER_DAMAGED | ...replace it by hand
      # all others are healthy, and stay so
      2 knows no leader | wait | MEMBER_DAMAGED | ...when all other members are healthy, and demo-2 is not
      2 pod ends        | wait | MEMBER_DAMAGED | ...demo-2 is not
      2 claim doomed    | wait | MEMBER_DAMAGED | ...but the claim of demo-2 is being deleted, so put aside the volume of demo-1 yourself
      # the mode; an approval is for this member on this claim, and outlives an upgrade
      mode: NEVER                               | wait     | MEMBER_DAMAGED    | ...It is not replaced, since spec.recovery.mode is Never
      mode: APPROVE                             | block    | AWAITING_APPROVAL | ...To replace it, ...approve-recovery=9771d9ec3fa59fed
      mode: APPROVE; approved: 0000000000000000 | block    | AWAITING_APPROVAL
      mode: APPROVE; approved: 9771d9ec3fa59fed | SetAside | MEMBER_REPLACED
      # three in an hour, without its own
      0 took over 3599 s ago; 2 took over 9 s ago; 0 took over 60 s ago                         | block    | ATTEMPTS_EXHAUSTED | ...spec.recovery.maxAttempts allows the next replacement at 2026-01-31T12:00:01Z
      0 took over 3599 s ago; 0 took over 3590 s ago; 2 took over 9 s ago; 0 took over 60 s ago | block    | ATTEMPTS_EXHAUSTED | ...at 2026-01-31T12:00:10Z
      0 took over 3600 s ago; 2 took over 9 s ago; 0 took over 60 s ago                         | SetAside | MEMBER_REPLACED
      0 took over 60 s ago; 2 took over 9 s ago; 1 set aside 1 s ago                            | SetAside | MEMBER_REPLACED
      # what was begun is finished, whatever the mode is by now
      mode: NEVER; 1 set aside 1 s ago; 1 claim doomed                | SetAside demo-1 claim-1 | MEMBER_REPLACED | as recorded
      mode: NEVER; 1 set aside 1 s ago; 1 claim doomed; 1 pod ends    | wait                    | MEMBER_DAMAGED  | ...It is replaced when its pod has ended
      mode: NEVER; 1 set aside 1 s ago; 1 claim doomed; 1 pod unbound | wait                    | MEMBER_DAMAGED  | ...mode is Never
      mode: NEVER; 1 set aside 1 s ago                                | wait                    | MEMBER_DAMAGED  | ...mode is Never
      mode: NEVER; 1 took over 1 s ago; 1 claim doomed                | wait                    | MEMBER_DAMAGED  | ...mode is Never
      1 pod ends                                                      | SetAside demo-1 claim-1 | MEMBER_REPLACED
      """)
  @Tag("D02")
  @DisplayName("demo-1 crashes on a damaged database, and its volume is set aside unless:")
  void damaged(String given, String act, Reason reason, String message) {
    assertStep(Look.of(DAMAGED + given).growth(), act, reason, message);
  }

  @Table(
      """
      1 differed 2 times         | SetAside demo-1 claim-1 | MEMBER_REPLACED   | The data of demo-1 differs from that of the majority. The member is replaced...
      1 differed 1 times         | wait                    | COMPARING_MEMBERS | The voters had different data, and are compared again
      1 differed 1 times; 2 down | wait                    | COMPARING_MEMBERS | ...compared again, when demo-2 answers
      all agreed                 | wait                    | AS_DESIRED
      # the lead goes to a member whose data is right
      0 differed 2 times             | MoveLeader demo-0 to 101 | MEMBER_CORRUPT | ...Moving the leadership to demo-1
      5 voters; 0 1 differed 2 times | MoveLeader demo-0 to 102 | MEMBER_CORRUPT
      # nobody is replaced or added without a majority of today's voters
      0 1 2 differed 2 times; size 4                      | wait       | NO_MAJORITY     | demo-0, demo-1, demo-2 do not all have the same data, and no majority of the 3 voters...
      1 differed 2 times; 3 a member; 3 runs; pods 0 to 3 | wait       | COMPARING_MEMBERS
      1 differed 1 times; size 4; 3 a learner             | Remove 103 | MEMBER_REPLACED | ...it may have copied corrupt data
      """)
  @Tag("D03")
  @DisplayName("a voter is replaced if it has differed twice from a majority:")
  void differs(Look look, String act, Reason reason, String message) {
    assertStep(look.growth(), act, reason, message);
  }

  @Test
  @Tag("D02")
  @DisplayName("a replacement is recorded before it begins, and once, also while members return")
  void recorded() {
    Look look = Look.of(DAMAGED + "0 took over 60 s ago");
    Decision begun = look.decide(look.record());
    Replacement expected =
        new Replacement(Look.id(1), "demo-1", "claim-1", Look.AT, begun.message());

    assertThat(begun.next().replacements()).hasSize(2).endsWith(expected);
    assertThat(look.decide(Recorded.in(look, Phase.SCALING_OUT, 2)).next().replacements())
        .endsWith(expected);
    assertThat(look.but("after 5 s").decide(begun.next()).next().replacements())
        .isEqualTo(begun.next().replacements());
  }

  @Table(
      """
      1 set aside 5 s ago | as recorded
      2 set aside 5 s ago | ...demo-1...
      """)
  @Tag("D02")
  @DisplayName("the removal of demo-1 is announced with the cause that is on record for it")
  void announced(String given, String message) {
    Look look = Look.of("1 gone; " + given);

    assertThat(Announcements.ofTurn(look.seen(), look.decide(look.record()), true))
        .map(Announcement::message)
        .singleElement()
        .satisfies(told -> assertSays(told, message));
  }
}
