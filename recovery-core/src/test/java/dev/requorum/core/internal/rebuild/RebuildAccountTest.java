package dev.requorum.core.internal.rebuild;

import static dev.requorum.core.internal.rebuild.Rebuilds.at;
import static dev.requorum.core.internal.rebuild.Rebuilds.fenced;
import static dev.requorum.core.internal.rebuild.Rebuilds.started;
import static dev.requorum.core.internal.rebuild.Rebuilds.stopped;
import static dev.requorum.core.model.Look.healthy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Decision;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Pods;
import dev.requorum.core.model.Recorded;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.WorkloadPart;
import dev.requorum.ports.record.Step;
import dev.requorum.ports.record.Strategy;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("S06")
@DisplayName("S06: what a rebuild from demo-2 says of what it does and waits for")
class RebuildAccountTest {

  @Test
  @DisplayName("a claim that is marked for deletion is named, and what to do about it")
  void doomed() {
    assertThat(step(fenced().but("2 claim doomed"), Step.STOP))
        .contains("Claim etcd-data-demo-2", "Copy the data now");
  }

  @Test
  @DisplayName("a StatefulSet that was deleted is to be made again around the survivor")
  void withoutStatefulSet() {
    Look look = healthy(3).leaderless().noStatefulSet();
    assertThat(look.decide(at(Step.STOP, Strategy.RESTORE)).message())
        .contains("spec.ordinals.start 2 and spec.replicas 1", "demo-2 alone");
  }

  @Test
  @Tag("S17")
  @DisplayName(
      "S17: a pod that does not run is no healthy survivor, and neither is one being deleted")
  void unhealthy() {
    Look look = started(Strategy.RESTORE);
    assertThat(step(look, Step.VERIFY)).endsWith("demo-2: it does not answer");
    assertThat(step(look.down(2).pod(2, Pods.detail("CrashLoopBackOff")), Step.VERIFY))
        .endsWith("demo-2: its pod does not run (CrashLoopBackOff)");
    assertThat(step(look.pod(2, true, true).pod(2, Pods.terminating()), Step.VERIFY))
        .contains("its pod does not run");
  }

  @Test
  @DisplayName("what cannot be read, who still runs, and on which node, is said")
  void obstacles() {
    assertThat(step(fenced().pod(1, false, false).hidden(WorkloadPart.NODES), Step.FENCE))
        .endsWith("nodes cannot be read: NODES is unreadable");
    assertThat(step(fenced().pod(1, false, false), Step.FENCE))
        .endsWith("pod demo-1 is still there on node node-1");
    Look unbound = stopped().pod(1, false, false).but("1 pod unbound");
    assertThat(step(unbound, Step.STOP)).endsWith("pod demo-1 is still there");
  }

  @Test
  @DisplayName("a survivor that is all there ever was is not taken for one that was rebuilt")
  void onlyMember() {
    Look look = healthy(1);
    Decision decision = Rebuilds.next(look, Recorded.rebuilding(look, Step.FENCE, 0));
    assertThat(decision.reason()).isEqualTo(Reason.HEALED);
  }

  private static String step(Look look, Step at) {
    return Rebuilds.next(look, at(at, Strategy.RESTORE)).message();
  }
}
