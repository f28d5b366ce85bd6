package dev.requorum.core.internal.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.internal.fence.EtcdProcess.Departure;
import dev.requorum.ports.Fact;
import dev.requorum.ports.kubernetes.NodeView;
import dev.requorum.ports.kubernetes.WorkloadView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

/** Each property gets all combinations of what can be known of a process. */
@Label("Whether an etcd process may still run")
@PropertyDefaults(generation = GenerationMode.EXHAUSTIVE)
class ProcessStateProperties {
  private static final String NODE = "node-0";
  private static final String OTHER_NODE = "node-1";
  private static final Instant POD_GONE = Instant.parse("2026-01-31T12:00:00Z");

  enum Node {
    REPORTS,
    SILENT,
    OUT_OF_SERVICE,
    DELETED,
    UNREADABLE
  }

  enum Heartbeat {
    UNKNOWN,
    NOT_LATER,
    LATER
  }

  enum OtherNode {
    REPORTS,
    SILENT_WITH_ITS_VOLUME,
    SILENT_AND_UNRELATED
  }

  record Case(
      Role role,
      Node node,
      OtherNode other,
      boolean hasPod,
      boolean provenByVolume,
      Heartbeat heartbeat,
      boolean goneAtKnownTime,
      boolean delayIsOver) {

    ProcessState state() {
      Departure departure =
          new Departure(
              provenByVolume ? Optional.of(Proof.DISK_UNUSABLE) : Optional.empty(),
              goneAtKnownTime ? Optional.of(POD_GONE) : Optional.empty(),
              delayIsOver);
      List<String> nodes =
          other == OtherNode.SILENT_WITH_ITS_VOLUME ? List.of(NODE, OTHER_NODE) : List.of(NODE);
      return ProcessState.of(
          new EtcdProcess("demo-0", role, Optional.of(NODE), nodes, hasPod, departure), workload());
    }

    private WorkloadView workload() {
      List<NodeView> nodes = new ArrayList<>();
      nodes.add(new NodeView(OTHER_NODE, other == OtherNode.REPORTS, false));
      if (node != Node.DELETED) {
        nodes.add(new NodeView(NODE, node == Node.REPORTS, node == Node.OUT_OF_SERVICE));
      }
      Instant renewed = POD_GONE.plusMillis(heartbeat == Heartbeat.LATER ? 1 : 0);
      return new WorkloadView(
              Fact.known(Optional.empty()),
              Fact.known(List.of()),
              Fact.known(List.of()),
              node == Node.UNREADABLE ? Fact.unknown("forbidden") : Fact.known(nodes),
              Fact.known(Optional.empty()))
          .withHeartbeats(heartbeat == Heartbeat.UNKNOWN ? Map.of() : Map.of(NODE, renewed));
    }

    boolean mayBeOnSilentNode() {
      return node != Node.UNREADABLE
          && (node == Node.SILENT
              || other == OtherNode.SILENT_WITH_ITS_VOLUME
              || (other == OtherNode.SILENT_AND_UNRELATED && role == Role.REBUILT_SURVIVOR));
    }

    boolean isGone() {
      return !hasPod && !mayBeOnSilentNode() && node != Node.UNREADABLE;
    }

    boolean isGoneWithoutOtherProof() {
      return isGone() && node == Node.REPORTS && !provenByVolume;
    }

    boolean wasHeardSince() {
      return heartbeat == Heartbeat.LATER && goneAtKnownTime;
    }

    boolean wasRemoved() {
      return role == Role.REMOVED_MEMBER || role == Role.NAMESAKE;
    }
  }

  @Provide
  Arbitrary<Case> cases() {
    Arbitrary<Boolean> either = Arbitraries.of(true, false);
    return Combinators.combine(
            Arbitraries.of(Role.class),
            Arbitraries.of(Node.class),
            Arbitraries.of(OtherNode.class),
            either,
            either,
            Arbitraries.of(Heartbeat.class),
            either,
            either)
        .as(Case::new);
  }

  @Property
  @Tag("S12")
  @Label(
      "A process may run while it has a pod, while a node where it may be is silent, and while the nodes cannot be read")
  void mayRun(@ForAll("cases") Case one) {
    if (one.mayBeOnSilentNode()) {
      assertThat(one.state()).isInstanceOf(ProcessState.OnSilentNode.class);
    } else if (!one.isGone()) {
      assertThat(one.state())
          .isEqualTo(one.hasPod ? new ProcessState.PodExists() : new ProcessState.Unknown());
    }
  }

  @Property
  @Tag("S12")
  @Label(
      "Otherwise it has ended if its node is deleted or out of service, or if its volume proves that")
  void proven(@ForAll("cases") Case one) {
    if (one.isGone() && !one.isGoneWithoutOtherProof()) {
      Proof proof =
          Map.of(Node.DELETED, Proof.NODE_DELETED, Node.OUT_OF_SERVICE, Proof.NODE_OUT_OF_SERVICE)
              .getOrDefault(one.node, Proof.DISK_UNUSABLE);
      assertThat(one.state()).isEqualTo(new ProcessState.Ended(proof));
    }
  }

  @Property
  @Tag("S12")
  @Label(
      "Without such a proof, a known heartbeat must be later than the end of its pod, however long that takes")
  void byHeartbeat(@ForAll("cases") Case one) {
    if (one.isGoneWithoutOtherProof() && one.heartbeat != Heartbeat.UNKNOWN) {
      if (!one.wasHeardSince()) {
        assertThat(one.state()).isEqualTo(new ProcessState.AwaitsHeartbeat());
      } else if (!one.wasRemoved()) {
        assertThat(one.state()).isEqualTo(new ProcessState.Ended(Proof.LATER_HEARTBEAT));
      }
    }
  }

  @Property
  @Tag("S12")
  @Label(
      "The delay for a silent node stands in for an unknown heartbeat. A removed member needs it in any case")
  void byDelay(@ForAll("cases") Case one) {
    if (one.isGoneWithoutOtherProof()
        && (one.heartbeat == Heartbeat.UNKNOWN || (one.wasHeardSince() && one.wasRemoved()))) {
      assertThat(one.state())
          .isEqualTo(
              one.delayIsOver
                  ? new ProcessState.Ended(Proof.DELAY_OVER)
                  : new ProcessState.AwaitsDelay());
    }
  }
}
