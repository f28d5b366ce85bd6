package dev.requorum.core.internal.incident;

import static dev.requorum.core.model.Look.healthy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Answers;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Fact;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.kubernetes.VolumeView;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.record.KnownMember;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RecoveryRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("S03")
@Tag("S20")
@DisplayName("S03, S20: what is last known good")
class LastKnownUpdateTest {

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  @Test
  @DisplayName("a cluster is bootstrapped once all its members answered, and stays so")
  void bootstrapped() {
    Look oneDown = healthy(3).down(2);
    LastKnown before = after(oneDown, LastKnown.nothing());
    assertThat(before.bootstrapped()).isFalse();
    assertThat(before.members()).hasSize(3);

    LastKnown complete = after(healthy(3), before);
    assertThat(complete.bootstrapped()).isTrue();
    assertThat(after(oneDown, complete).bootstrapped()).isTrue();
  }

  @Test
  @DisplayName("a learner among the members, or fewer than asked for, is not complete")
  void notComplete() {
    assertThat(
            after(healthy(2).member(2, true).runs(2).size(3), LastKnown.nothing()).bootstrapped())
        .isFalse();
    assertThat(after(healthy(2).size(3), LastKnown.nothing()).bootstrapped()).isFalse();
  }

  @Test
  @DisplayName("without a confirmed member list nothing is learnt")
  void unconfirmed() {
    Look look = healthy(3).memberList(Fact.unknown("timed out"));
    assertThat(after(look, LastKnown.nothing())).isEqualTo(LastKnown.nothing());
  }

  @ParameterizedTest(name = "{0}: {1}, {2}, revision {3}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 at 3/60/45                                      | claim-1 | node-1 | 45
          1 new volume                                      | new     | node-1 | 40
          # what it had when it last answered is kept
          1 down; 1 new volume                              | claim-1 | node-1 | 40
          1 no pod                                          | claim-1 | node-1 | 40
          VOLUMES hidden                                    | claim-1 | node-1 | 40
          # who answers in its place tells nothing of it
          1 at 3/50/77; 1 new volume; 1 answers as member 9 | claim-1 | node-1 | 40
          """)
  @DisplayName("what is known of demo-1 a minute later, where")
  void later(String given, String claim, String node, long revision) {
    LastKnown before = after(healthy(3), LastKnown.nothing());
    Look look = healthy(3).but("0 at 3/99/99; " + given).at(Look.AT.plusSeconds(60));

    assertThat(after(look, before).member(Look.id(1)))
        .hasValueSatisfying(
            member -> {
              assertThat(member.volumeUid()).contains(claim);
              assertThat(member.node()).contains(node);
              assertThat(member.revision()).isEqualTo(revision);
            });
  }

  @Test
  @DisplayName("when a member last answered is kept while it does not")
  void seenAt() {
    LastKnown before = after(healthy(3), LastKnown.nothing());
    Look later = healthy(3).but("0 at 3/99/99; 1 silent").at(Look.AT.plusSeconds(60));
    LastKnown after = after(later, before);
    assertThat(after.member(Look.id(0)))
        .flatMap(KnownMember::seenAt)
        .contains(Look.AT.plusSeconds(60));
    assertThat(after.member(Look.id(1))).flatMap(KnownMember::seenAt).contains(Look.AT);
  }

  @Test
  @DisplayName("later revisions alone are progress; another incident or another node is more")
  void isProgress() {
    RecoveryRecord before = Recorded.noIncident(healthy(3));
    RecoveryRecord further = Recorded.noIncident(healthy(3).but("0 at 3/99/99"));
    assertThat(LastKnownUpdate.isProgress(before, further)).isTrue();
    assertThat(LastKnownUpdate.isProgress(before, further.withOneMoreAttempt())).isFalse();
    RecoveryRecord moved =
        before.withLastKnown(
            LastKnownUpdate.withNodes(
                healthy(3).but("0 pod on node-2").seen(), before.lastKnown()));
    assertThat(LastKnownUpdate.isProgress(before, moved)).isFalse();
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          no leader; 1 pod waits; 1 pod on node-2                  | node-2
          # a silent node may still run it, until its pod runs elsewhere with its volume
          1 pod waits; 1 pod on node-2; 1 node silent              | node-1
          1 pod waits; 1 pod on node-2; 1 node off                 | node-2
          1 pod waits; 1 pod on node-2; NODES hidden               | node-1
          1 pod runs; 1 pod on node-2; 1 node silent               | node-2
          1 pod runs; 1 pod on node-2; 1 node silent; 1 new volume | node-1
          # so may one that has the volume, though its pod was never seen there
          no leader; 1 down; 1 attached to node-0                  | node-1
          no leader; 1 down; 1 attached to node-0; 0 node silent   | node-0
          no leader; 1 down; 1 attached to node-0; 0 node off      | node-1
          """)
  @DisplayName("where demo-1 is or may be, with a quorum or without")
  void node(String given, String node) {
    LastKnown before = after(healthy(3), LastKnown.nothing());

    assertThat(LastKnownUpdate.withNodes(healthy(3).but(given).seen(), before).member(Look.id(1)))
        .flatMap(KnownMember::node)
        .contains(node);
  }

  @Test
  @DisplayName("a learner's claim is the first that its etcd ran on, before it ever answered")
  void learnersClaim() {
    Look look = healthy(2).newLearner(2).pod(2, false, false).volume(2, "first");
    LastKnown before = after(look, LastKnown.nothing());
    assertThat(claimOfLearner(before)).isEmpty();

    LastKnown ran = after(look.pod(2, true, false), before);
    assertThat(claimOfLearner(ran)).contains("first");
    assertThat(claimOfLearner(after(look.volume(2, "second"), ran))).contains("first");
    Look doomed =
        healthy(2)
            .newLearner(2)
            .pod(2, true, false)
            .volume(2, "first")
            .volume(2, v -> new VolumeView(v.claim(), v.member(), v.uid(), true, true));
    assertThat(claimOfLearner(after(doomed, LastKnown.nothing()))).isEmpty();
  }

  private static Optional<String> claimOfLearner(LastKnown known) {
    return known.member(Look.newId(2)).flatMap(KnownMember::volumeUid);
  }

  @Test
  @DisplayName("mere progress is written sparingly")
  void progress() {
    LastKnown before = after(healthy(3), LastKnown.nothing());
    Look onward = healthy(3).answer(1, Answers.freshness(3, 60, 45));
    assertThat(after(onward.at(Look.AT.plusSeconds(9)), before)).isSameAs(before);
    LastKnown written = after(onward.at(Look.AT.plusSeconds(10)), before);
    assertThat(written.member(Look.id(1)).map(KnownMember::revision)).contains(45L);
    assertThat(written.member(Look.id(1)).flatMap(KnownMember::seenAt))
        .contains(Look.AT.plusSeconds(10));
  }

  @Test
  @DisplayName("time that passes is no progress")
  void timeAlone() {
    LastKnown before = after(healthy(3), LastKnown.nothing());
    assertThat(after(healthy(3).at(Look.AT.plusSeconds(3600)), before)).isSameAs(before);
  }

  @Test
  @DisplayName("a changed membership, volume or node is written at once")
  void atOnce() {
    LastKnown before = after(healthy(3), LastKnown.nothing());
    assertThat(after(healthy(3).notAMember(2), before).members()).hasSize(2);
    assertThat(
            after(healthy(3).volume(1, "new"), before)
                .member(Look.id(1))
                .flatMap(KnownMember::volumeUid))
        .contains("new");
  }

  @Test
  @DisplayName("the cluster's id is learnt, and remembered without a leader")
  void clusterId() {
    LastKnown known = after(healthy(3).led(1), LastKnown.nothing());
    assertThat(known.clusterId()).contains(Look.OURS);
    LastKnown later = after(healthy(3).leaderless().listed().notAMember(2), known);
    assertThat(later.members()).hasSize(2);
    assertThat(later.clusterId()).contains(Look.OURS);
  }

  @Test
  @DisplayName("the directory is what members were told at first, and what was recorded afterwards")
  void directory() {
    Optional<String> told = Optional.of("i-1-1");
    Look look = healthy(3).initialCluster(Optional.of(InitialCluster.sealed().in(told)));
    assertThat(after(look, LastKnown.nothing()).dataDirectory()).isEqualTo(told);
    LastKnown atTheTop = after(healthy(3), LastKnown.nothing());
    assertThat(atTheTop.dataDirectory()).isEmpty();
    assertThat(after(look.notAMember(2), atTheTop).dataDirectory()).isEmpty();
  }

  @Test
  @DisplayName("since when no node can mount a volume is kept until one can, and not told anew")
  void strandedSince() {
    LastKnown before = after(healthy(3), LastKnown.nothing());
    assertThat(strandedSince(before)).isEmpty();

    LastKnown stranded = after(healthy(3).stranded(1), before);
    assertThat(strandedSince(stranded)).contains(Look.AT);
    Look later = healthy(3).stranded(1).at(Look.AT.plusSeconds(60));
    assertThat(strandedSince(after(later, stranded))).contains(Look.AT);
    Look unknown = healthy(3).stranded(1).reach(1, Fact.unknown("forbidden"));
    assertThat(strandedSince(after(unknown, stranded))).contains(Look.AT);
    assertThat(strandedSince(after(healthy(3).hidden(WorkloadPart.VOLUMES), stranded)))
        .contains(Look.AT);

    assertThat(strandedSince(after(healthy(3).down(1), stranded))).isEmpty();
  }

  @Test
  @DisplayName("a volume was not stranded in the future: where the clock was set back, it is now")
  void strandedInTheFuture() {
    LastKnown stranded = after(healthy(3).stranded(1), after(healthy(3), LastKnown.nothing()));
    Instant earlier = Look.AT.minusSeconds(3600);
    assertThat(strandedSince(after(healthy(3).stranded(1).at(earlier), stranded)))
        .contains(earlier);
  }

  private static Optional<Instant> strandedSince(LastKnown known) {
    return known.member(Look.id(1)).flatMap(KnownMember::strandedSince);
  }

  @Test
  @DisplayName("that a member answered for the first time is written at once")
  void firstAnswer() {
    LastKnown before =
        after(healthy(3).size(4).down(1).hidden(WorkloadPart.VOLUMES), LastKnown.nothing());
    assertThat(before.member(Look.id(1)).flatMap(KnownMember::seenAt)).isEmpty();
    Look look = healthy(3).size(4).hidden(WorkloadPart.VOLUMES).at(Look.AT.plusSeconds(1));
    assertThat(after(look, before).member(Look.id(1)).flatMap(KnownMember::seenAt))
        .contains(Look.AT.plusSeconds(1));
  }

  private static LastKnown after(Look look, LastKnown before) {
    return LastKnownUpdate.after(look.seen(), look.assess(before), before, INTERVAL);
  }
}
