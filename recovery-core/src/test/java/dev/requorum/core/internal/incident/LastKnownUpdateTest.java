package dev.requorum.core.internal.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Observation;
import dev.requorum.core.internal.quorum.QuorumAssessor;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S03")
@Tag("S20")
@DisplayName("S03, S20: what is last known good")
class LastKnownUpdateTest {

  @Table(
      """
      3 voters         | true
      2 down           | false
      2 down, 3 voters | true
      3 voters, 2 down | true
      2 a learner      | false
      2 voters; size 3 | false
      """)
  @DisplayName("a cluster is bootstrapped once all its voters answered, and stays so")
  void bootstrapped(String looks, boolean bootstrapped) {
    assertThat(after(looks).bootstrapped()).isEqualTo(bootstrapped);
  }

  /** The columns: the claim, the revision, and at which second it last answered. */
  @Table(
      """
      1 at 3/60/45; after 10 s                                        | claim-1 | 45 | 10
      # another volume is written at once, mere progress sparingly, and time that passes is no progress
      1 new volume; after 1 s                                         | new     | 40 | 1
      1 at 3/60/45; after 9 s                                         | claim-1 | 40 | 0
      after 3600 s                                                    | claim-1 | 40 | 0
      # a volume that is bound again stays known by its first claim
      1 volume bound again; after 1 s                                 | claim-1 | 40 | 0
      # what it had when it last answered is kept
      0 at 3/99/99; after 60 s; 1 down; 1 new volume                  | claim-1 | 40 | 0
      0 at 3/99/99; after 60 s; 1 no pod                              | claim-1 | 40 | 0
      0 at 3/99/99; after 60 s; VOLUMES hidden                        | claim-1 | 40 | 60
      # who answers in its place tells nothing of it
      0 1 at 3/99/99; after 60 s; 1 new volume; 1 answers as member 9 | claim-1 | 40 | 0
      """)
  @DisplayName("what is known of demo-1 after a second look")
  void later(String look, String claim, long revision, long second) {
    assertThat(after("3 voters, " + look).member(Look.id(1)).orElseThrow())
        .returns(Optional.of(claim), KnownMember::volumeUid)
        .returns(Optional.of("node-1"), KnownMember::node)
        .returns(revision, KnownMember::revision)
        .returns(Optional.of(Look.AT.plusSeconds(second)), KnownMember::seenAt);
  }

  @Test
  @DisplayName("that a member answered for the first time is written at once")
  void firstAnswer() {
    String down = "size 4; VOLUMES hidden; 1 down";
    String up = down + ", size 4; VOLUMES hidden; after 1 s";

    assertThat(after(down).member(Look.id(1)).orElseThrow().seenAt()).isEmpty();
    assertThat(after(up).member(Look.id(1)).orElseThrow().seenAt())
        .contains(Look.AT.plusSeconds(1));
  }

  @Test
  @DisplayName("a promoted member counts as seen only when it answers as a voter")
  void promoted() {
    String unaware = "2 a learner, 2 answers as a learner; after 1 s";

    assertThat(after("2 a learner").member(Look.id(2)).orElseThrow().seenAt()).isPresent();
    assertThat(after(unaware).member(Look.id(2)).orElseThrow())
        .returns(false, KnownMember::learner)
        .returns(40L, KnownMember::revision)
        .returns(Optional.empty(), KnownMember::seenAt);
    assertThat(after(unaware + ", after 2 s").member(Look.id(2)).orElseThrow().seenAt())
        .contains(Look.AT.plusSeconds(2));
  }

  @Table(
      """
      2 a learner, 0 at 3/60/40                   | 60
      3 voters, 2 not a member; 0 at 3/60/40      | 60
      2 a learner, 0 at 3/60/40, 0 at 3/99/40     | 60
      2 a learner, 0 at 3/60/40, 0 1 2 at 1/7/40  | 7
      3 voters, 3 a new learner; 0 at 3/60/40     | 0
      """)
  @DisplayName(
      "the raft index is noted when the voters change, and can only fall until they do again")
  void raftIndex(String looks, long noted) {
    assertThat(after(looks).raftIndex().orElse(0L)).isEqualTo(noted);
  }

  @Test
  @DisplayName("only a confirmed list tells the members; the cluster's id stays without a leader")
  void members() {
    LastKnown later = after("1 leads, no leader; member list confirmed; 2 not a member");

    assertThat(later.members()).hasSize(2);
    assertThat(later.clusterId()).contains(Look.OURS);
    assertThat(after("member list fails")).isEqualTo(LastKnown.nothing());
  }

  @Table(
      """
      3 voters, 3 added by hand                            | false
      3 voters, 3 added by hand; 1 admitted                | false
      3 voters, 3 added by hand; INITIAL_CLUSTER hidden    | false
      # it can start: before the seal, with a ticket, or outside of the pods
      2 down, 2 down; 3 added by hand                      | true
      3 voters, 3 added by hand; 3 admitted                | true
      3 voters, 3 a new learner                            | true
      3 voters, 3 added elsewhere                          | true
      # it has started, or may have started since it was recorded
      3 voters, 3 a member                                 | true
      3 voters, 3 added by hand; 3 admitted, 3 added by hand | true
      """)
  @DisplayName("a fourth member is recorded, unless it is a voter that has no ticket to start with")
  void fourthMember(String looks, boolean recorded) {
    assertThat(after(looks).members()).hasSize(recorded ? 4 : 3);
  }

  @Test
  @DisplayName("the directory is what members were told at first, and what was recorded afterwards")
  void directory() {
    assertThat(after("members use: i-1-1").dataDirectory()).contains("i-1-1");
    assertThat(after("3 voters, members use: i-1-1; 2 not a member").dataDirectory()).isEmpty();
  }

  @Table(
      """
      2 pod waits; 2 claim: first
      2 pod waits; 2 claim: first, 2 pod runs; 2 claim: first | first
      2 pod runs; 2 claim: first, 2 pod runs; 2 claim: second | first
      2 pod runs; 2 claim: first; 2 claim doomed
      2 pod runs; 2 claim: first; sealed
      """)
  @DisplayName(
      "a learner's claim is the first that its etcd ran on with a ticket, before it ever answered")
  void learnersClaim(String looks, String claim) {
    LastKnown known = after(looks.replace("2 pod", "2 voters; 2 a new learner; 2 admitted; 2 pod"));

    assertThat(known.member(Look.newId(2)).orElseThrow().volumeUid())
        .isEqualTo(Optional.ofNullable(claim));
  }

  @Table(
      """
      1 stranded; after 60 s      | 0
      1 stranded; 1 reach unknown | 0
      VOLUMES hidden              | 0
      1 down
      # the clock was set back
      1 stranded; after -3600 s   | -3600
      """)
  @DisplayName("since which second no node can mount a volume is kept until one can")
  void strandedSince(String look, Long second) {
    assertThat(
            after("3 voters, 1 stranded, " + look).member(Look.id(1)).orElseThrow().strandedSince())
        .isEqualTo(Optional.ofNullable(second).map(Look.AT::plusSeconds));
  }

  @Table(
      """
      no leader; 1 pod waits; 1 pod on node-2                  | node-2
      # a silent node may still run it, until its pod runs elsewhere with its volume
      1 pod waits; 1 pod on node-2; 1 node silent              | node-1
      1 pod waits; 1 pod on node-2; 1 node off                 | node-2
      1 pod waits; 1 pod on node-2; NODES hidden               | node-1
      1 pod waits; 1 pod on node-2; VOLUMES hidden             | node-1
      1 pod runs; 1 pod on node-2; 1 node silent               | node-2
      1 pod runs; 1 pod on node-2; 1 node silent; 1 new volume | node-1
      # a pod cannot start while its volume is attached to that node
      1 pod waits; 1 pod on node-2; 1 attached to node-1       | node-1
      1 pod waits; 1 pod on node-2; 1 attached to node-2       | node-2
      # a silent node may run it if it has the volume, though its pod was never seen there
      no leader; 1 down; 1 attached to node-0                  | node-1
      no leader; 1 down; 1 attached to node-0; 0 node silent   | node-0
      no leader; 1 down; 1 attached to node-0; 0 node off      | node-1
      # unless that is a new volume, and its former node is silent, too
      1 down; 1 new volume; 1 attached to node-0; 0 1 node silent | node-1
      1 down; 1 new volume; 1 attached to node-0; 0 node silent   | node-0
      1 down; 1 attached to node-0; 0 1 node silent               | node-0
      # the volume of a deleted claim shows where it has moved, unless its former node is silent
      1 down; 1 new volume; 1 former volume on node-0                | node-0
      1 down; 1 new volume; 1 former volume on node-0; 1 node off    | node-0
      1 down; 1 new volume; 1 former volume on node-0; 1 node silent | node-1
      """)
  @DisplayName("where demo-1 is or may be, with a quorum or without")
  void node(Look look, String node) {
    LastKnown known = LastKnownUpdate.withNodes(look.seen(), look.lastKnown());

    assertThat(known.member(Look.id(1)).flatMap(KnownMember::node)).contains(node);
  }

  @Test
  @DisplayName("a member may live on its former node if its pod runs elsewhere on a new volume")
  void deletedByForce() {
    node(Look.of("1 pod runs; 1 pod on node-2; 1 new volume"), "node-1");
  }

  @Test
  @DisplayName("later revisions alone are progress; another incident or another node is more")
  void isProgress() {
    RecoveryRecord before = Look.of("3 voters").record();
    RecoveryRecord further = Look.of("0 at 3/99/99; on record").record();

    assertThat(LastKnownUpdate.isProgress(before, further)).isTrue();
    assertThat(LastKnownUpdate.isProgress(before, further.withOneMoreAttempt())).isFalse();
    assertThat(LastKnownUpdate.isProgress(before, before.withLastKnown(after("0 pod on node-2"))))
        .isFalse();
  }

  /** What is known after these looks, which commas separate. At first nothing is. */
  private static LastKnown after(String looks) {
    LastKnown known = LastKnown.nothing();
    for (String words : looks.split(", ", -1)) {
      Observation seen = Look.of(words).seen();
      known =
          LastKnownUpdate.after(
              seen, QuorumAssessor.assess(seen, known), known, Duration.ofSeconds(10));
    }
    return known;
  }
}
