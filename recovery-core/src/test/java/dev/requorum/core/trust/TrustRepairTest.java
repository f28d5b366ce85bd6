package dev.requorum.core.trust;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Look;
import dev.requorum.core.model.Table;
import dev.requorum.core.sim.Interceptor;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.kubernetes.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Members whose Secrets were made anew a minute ago")
class TrustRepairTest {

  private static final String OLD_PODS = "3 voters; 0 1 2 serves over TLS; 0 1 2 pod 600 s old";
  private static final Function<MemberEndpoint, Fact<Boolean>> REFUSE = any -> Fact.known(false);

  private final List<Object> restarted = new ArrayList<>();
  private Look members = Look.of(OLD_PODS);

  @Table(
      """
      0 leads             | demo-0 demo-1 demo-2 | The operator restarts them
      2 pod 60 s old      | demo-0 demo-1 demo-2 | The operator restarts them
      2 pod 59 s old      | demo-0 demo-1        | The operator restarts them
      2 pod waits         | demo-0 demo-1        | The operator restarts them
      2 pod ends          | demo-0 demo-1        | The operator restarts them
      2 node silent       | demo-0 demo-1        | The operator restarts them
      2 claim doomed      | demo-0 demo-1        | A new pod of demo-2 might not get its data
      2 volume deleted    | demo-0 demo-1        | A new pod of demo-2 might not get its data
      2 cordoned          | demo-0 demo-1        | A new pod of demo-2 might not get its data
      2 no volume         | demo-0 demo-1        | A new pod of demo-2 might not get its data
      1 2 claim doomed    |                      | A new pod of demo-1 might not get its data
      # half of the members are no majority
      2 no pod; 1 claim doomed | | A new pod of demo-1 might not get its data
      data in the pods    |                      | A new pod of demo-0 might not get its data
      """)
  @DisplayName("restart together if they refuse them, are older, and get their data back")
  void refusing(String look, String restarts, String words) {
    members = Look.of(OLD_PODS + "; " + look);
    Distrust found = advance(REFUSE, true);
    assertThat(restarted.stream().map(Object::toString)).containsExactlyElementsOf(names(restarts));
    assertThat(found.message().orElseThrow()).contains(words).hasSizeLessThanOrEqualTo(250);
    assertThat(found.isSettled()).isFalse();
  }

  private static List<String> names(String row) {
    return Objects.isNull(row) ? List.of() : List.of(row.split(" ", -1));
  }

  @Test
  @DisplayName("stay if they accept them, and are asked again if they do not answer")
  void noRefusal() {
    assertThat(advance(any -> Fact.known(true), true).isSettled()).isTrue();
    Distrust silent = advance(any -> Fact.unknown("no answer"), true);
    assertThat(silent.isSettled()).isFalse();
    assertThat(silent.message()).isEmpty();
    assertThat(restarted).isEmpty();
  }

  @Test
  @DisplayName("are not asked again if their pods are newer")
  void newPods() {
    members = Look.of(OLD_PODS + "; 0 1 2 pod 10 s old");

    assertThat(advance(any -> Fact.unknown("no answer"), true).isSettled()).isTrue();
  }

  @Test
  @DisplayName("are only reported while the cluster is paused")
  void paused() {
    assertThat(advance(REFUSE, false).message().orElseThrow()).contains("not paused");
    assertThat(restarted).isEmpty();
  }

  @Test
  @DisplayName("keep a pod whose claim is deleted while they are asked")
  void claimDeletedMeanwhile() {
    advance(
        member -> {
          members = Look.of(OLD_PODS + "; 0 claim doomed");
          return Fact.known(false);
        },
        true);
    assertThat(restarted).containsExactly("demo-1", "demo-2");
  }

  @Test
  @DisplayName("keep a pod that has replaced the one that refused")
  void podReplacedMeanwhile() {
    advance(
        member -> {
          members = Look.of(OLD_PODS).pod(0, "uid", "another");
          return Fact.known(false);
        },
        true);
    assertThat(restarted).containsExactly("demo-1", "demo-2");
  }

  private Distrust advance(Function<MemberEndpoint, Fact<Boolean>> accepts, boolean mayChange) {
    Interceptor kubernetes =
        call -> {
          if (call.isAct()) {
            restarted.add(call.arguments()[1]);
            return Outcome.done();
          }
          return members.seen().workload();
        };
    Workload workload = kubernetes.wrap(Workload.class, Sandbox.of(1).ports().workload());
    return new TrustRepair(Look.CLUSTER, workload, accepts)
        .advance(Look.AT.minusSeconds(60), mayChange);
  }
}
