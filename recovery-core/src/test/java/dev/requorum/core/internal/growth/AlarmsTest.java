package dev.requorum.core.internal.growth;

import static dev.requorum.core.model.Expected.assertStep;

import dev.requorum.core.model.Look;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S18")
@DisplayName("While the alarm CORRUPT is on,")
class AlarmsTest {

  private static final String NAMES_DEMO_0 = "0 1 2 lists 0 as corrupt";
  private static final String NAMES_FORMER_MEMBER = "0 1 2 lists 9 as corrupt";

  @Test
  @DisplayName("the voter that differs from the majority is named, not the one in the alarm")
  void namesTheMinority() {
    Look look = Look.of(NAMES_DEMO_0).but("0 1 has hash 1").but("2 has hash 2");

    assertStep(look.growth(), "wait", Reason.MEMBER_CORRUPT, "The data of demo-2 differs...");
  }

  @Test
  @DisplayName("nobody is named if all voters differ")
  void noMajority() {
    Look look = Look.of(NAMES_DEMO_0).but("0 has hash 1").but("1 has hash 2").but("2 has hash 3");

    assertStep(look.growth(), "wait", Reason.NO_MAJORITY, "...Delete nothing...");
  }

  @Test
  @DisplayName("nobody is named, and the alarm stays, until all voters were compared")
  void incomplete() {
    Look look = Look.of(NAMES_DEMO_0).but("0 1 has hash 1");

    assertStep(look.growth(), "wait", Reason.COMPARING_MEMBERS, "...the data of demo-2: ...");
  }

  @Test
  @DisplayName("the cluster neither grows nor shrinks")
  void membershipStays() {
    for (String size : new String[] {"size 5", "size 1"}) {
      Look look = Look.of(NAMES_DEMO_0).but("0 1 has hash 1").but("2 has hash 2").but(size);

      assertStep(look.growth(), "wait", Reason.MEMBER_CORRUPT, null);
    }
  }

  @Test
  @DisplayName("a learner is removed, since it may have copied a corrupt leader")
  void learnerLeaves() {
    Look look = Look.of("size 5; 3 a learner").but(NAMES_DEMO_0).but("0 1 2 has hash 1");

    assertStep(look.growth(), "Remove 103", Reason.MEMBER_REPLACED, "...copied corrupt data");
  }

  @Test
  @DisplayName("a voter whose volume was put aside is removed")
  void corruptVoterLeaves() {
    Look look = Look.of(NAMES_DEMO_0).but("2 gone");

    assertStep(look.growth(), "Remove 102 and demo-2 claim-2", Reason.MEMBER_REPLACED, null);
  }

  @Test
  @DisplayName("the alarm ends when all voters have the same data")
  void ends() {
    Look look = Look.of(NAMES_DEMO_0).but("0 1 2 has hash 1");

    assertStep(look.growth(), "ClearAlarm memberID:256 alarm:CORRUPT", Reason.CLEARING_ALARM, null);
  }

  @Test
  @DisplayName("an alarm that names no member stays while voters differ")
  void staysWithoutItsMember() {
    Look look = Look.of(NAMES_FORMER_MEMBER).but("0 1 has hash 1").but("2 has hash 2");

    assertStep(look.growth(), "wait", Reason.MEMBER_CORRUPT, null);
  }

  @Test
  @DisplayName("the only voter loses the alarm of a former member, but not its own")
  void alone() {
    Look rebuilt = Look.of("1 voters; 0 lists 9 as corrupt");
    Look named = Look.of("1 voters; 0 is corrupt; 0 has hash 1");

    assertStep(
        rebuilt.growth(), "ClearAlarm memberID:265 alarm:CORRUPT", Reason.CLEARING_ALARM, null);
    assertStep(named.growth(), "wait", Reason.NO_MAJORITY, "...no other voter...");
  }

  @Test
  @DisplayName("the message says why a voter that answers was not compared")
  void whyNotCompared() {
    Look look =
        Look.of(NAMES_DEMO_0).but("0 1 has hash 1").answer(2, "hash", Fact.unknown("timed out"));

    assertStep(look.growth(), "wait", Reason.COMPARING_MEMBERS, "...the data of demo-2: timed out");
  }
}
