package dev.requorum.core.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.requorum.core.model.Operator;
import dev.requorum.core.sim.Interceptor;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.Copy;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.disk.DiskReader;
import dev.requorum.ports.disk.DiskReading;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("D01")
@DisplayName("An engine that reads disks and compares hashes")
class EvidenceTest {
  private final Sandbox world = Sandbox.of(3).readingDisks();
  private final Operator operator = new Operator(world);

  @BeforeEach
  void steady() {
    operator.untilSteady();
  }

  @Test
  @DisplayName("starts the reading of a member that crashes, and a later turn has its result")
  void reads() {
    world.breakProcess(1);

    DiskReading first = firstReading(operator);
    assertThat(first.result()).isEmpty();
    assertThat(first.started()).isPresent();
    operator.until(
        "a result", () -> readings(operator).stream().anyMatch(one -> one.result().isPresent()));
    assertThat(operator.turn().orElseThrow().disks().beingRead()).isEmpty();
  }

  @Test
  @DisplayName("takes a disk for unknown if its reading is refused, and says why")
  void refused() {
    world.breakProcess(1);

    assertThat(firstReading(answering("start", call -> Outcome.refused("no room"))).result())
        .contains(Fact.unknown("no room"));
  }

  @Test
  @DisplayName("goes on with its turn if a reading cannot be started")
  void fails() {
    world.breakProcess(1);
    Interceptor failure =
        call -> {
          throw new PortFailure("create Pod", "timed out");
        };

    assertThat(firstReading(answering("start", failure)).result())
        .contains(Fact.unknown("create Pod: timed out"));
  }

  @Test
  @DisplayName("discards a reading when etcd has run again, and sees it until that succeeds")
  void discards() {
    world.breakProcess(1);
    firstReading(operator);
    Operator refusing = answering("discard", call -> Outcome.refused("forbidden"));
    world.mendProcess(1);
    refusing.untilSteady();

    assertThat(readings(refusing)).isNotEmpty();
    assertThat(readings(operator)).isEmpty();
    assertThat(world.ports().disks().orElseThrow().find(Sandbox.CLUSTER).value())
        .contains(List.of());
  }

  @Test
  @DisplayName("looks for no readings of a cluster that has never been healthy")
  void newCluster() {
    Operator first =
        new Operator(Sandbox.of(3).readingDisks())
            .through(call -> call.port() == DiskReader.class ? fail(call.name()) : call.proceed());

    assertThat(readings(first)).isEmpty();
  }

  @Test
  @Tag("D02")
  @DisplayName("sets the volume of a damaged member aside")
  void setsAside() {
    String claim = world.claimUid(1);
    world.damageDatabase(1);

    operator.until("a replacement", () -> !world.record().replacements().isEmpty());
    operator.untilSteady();

    assertThat(world.acts()).contains("Set aside demo-1");
    assertThat(world.claimUid(1)).isNotEqualTo(claim);
  }

  @Test
  @Tag("D03")
  @DisplayName("compares the voters only when that is due, in a turn and not at a glance")
  void compares() {
    Turn calm = operator.turn().orElseThrow();
    assertThat(calm.record().hashCheck()).isEmpty();
    world.askForComparison();
    Turn asked =
        Copy.with(calm, "observation", Copy.with(calm.observation(), "goal", world.goal()));

    assertThat(operator.engine().glance(asked, Operator.POLICY)).isEmpty();
    operator.until("a comparison", () -> world.record().hashCheck().isPresent());
    assertThat(world.record().hashCheck().orElseThrow().voters()).hasSize(3);
  }

  private Operator answering(String method, Interceptor answer) {
    return operator.through(
        call ->
            call.port() == DiskReader.class && call.name().equals(method)
                ? answer.intercept(call)
                : call.proceed());
  }

  private static DiskReading firstReading(Operator by) {
    return Stream.generate(by::step)
        .limit(60)
        .flatMap(turn -> turn.observation().disks().value().orElseThrow().stream())
        .findFirst()
        .orElseThrow();
  }

  private static List<DiskReading> readings(Operator by) {
    return by.turn().orElseThrow().observation().disks().value().orElseThrow();
  }
}
