package dev.requorum.e2e.scenario.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.requorum.e2e.application.Application;
import dev.requorum.e2e.fixture.Baseline;
import dev.requorum.e2e.fixture.OperatorDeployment;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.stage.OnRealNodes;
import dev.requorum.e2e.stage.Scenario;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Prints how long things take, in lines that begin with DISASTER. */
@OnRealNodes
@DisplayName("Nodes die, and the leading operator with them:")
class DisasterTest extends Scenario {
  private static final String GRACE = "recovery: {gracePeriod: 10s, downGracePeriod: 20s}";

  /** Volumes on a node's own disk. */
  private static final String ON_NODE =
      "storageSpec: {storageClassName: standard, volumeSizeRequest: 512Mi}";

  /** Volumes that any node of their zone can mount, and that are waited for. */
  private static final String IN_ZONE =
      ON_NODE.replace("standard", "network") + ", recovery: {downGracePeriod: 10m}";

  private NodePool nodes;
  private Instant since = Instant.now();

  @BeforeEach
  void open() {
    nodes = new NodePool(site);
    afterTest(nodes);
    operator();
  }

  @Test
  @Tag(ASSURANCE)
  @DisplayName(
      "two are replaced. A cluster on their disks is restored, one on network volumes waits")
  void twoOfThree() {
    TestCluster bound = createApart("bound", ON_NODE);
    TestCluster attached = createApart("attached", IN_ZONE);
    List.of(bound, attached).forEach(TestCluster::awaitHealthy);
    List<String> doomed = nodes.withLeader(2);
    Baseline lost = baseline(bound, doomed);
    Baseline kept = baseline(attached, doomed);

    lose(doomed);
    awaitWrites(lost);
    nodes.join(2);
    since = Instant.now();

    assertAll(() -> assertRestored(lost), () -> assertNothingLost(kept));
  }

  @Test
  @Tag(ASSURANCE)
  @DisplayName("one. A cluster with a member there heals, one with three of five there is restored")
  void oneOfThree() {
    start(GRACE);
    List<String> doomed = nodes.withLeader(1);
    assertThat(cluster.each(TestMember::node)).containsOnlyOnceElementsOf(doomed);
    TestCluster five = another("five");
    nodes.scheduleOnlyOn(doomed::contains);
    applications.start(five, TLS, GRACE);
    nodes.scheduleOnlyOn(node -> !doomed.contains(node));
    five.change("size: 5");
    Baseline lost = baseline(five, doomed);
    Baseline kept = baseline(cluster, doomed);
    nodes.scheduleOnlyOn(any -> true);

    lose(doomed);
    awaitWrites(lost);

    assertAll(() -> assertNothingLost(kept), () -> assertRestored(lost));
  }

  @Test
  @Tag(ASSURANCE)
  @DisplayName("one, which is set up again under its old name. Its member is replaced")
  void wiped() {
    start(GRACE, ON_NODE, apart("demo"));
    List<String> doomed = nodes.withLeader(1);
    Baseline kept = baseline(cluster, doomed);

    awaitNextLeader(() -> nodes.powerOff(doomed));
    nodes.setUp(doomed);

    assertNothingLost(kept);
  }

  @Test
  @Tag(ASSURANCE)
  @DisplayName("two, which return during the rebuild, one of them without its data")
  void returned() {
    start(GRACE);
    List<String> doomed = nodes.withLeader(2);
    Baseline lost = baseline(cluster, doomed);

    lose(doomed);
    cluster.awaitPhase("Rebuilding");
    nodes.powerOn(doomed.subList(0, 1));
    nodes.setUp(doomed.subList(1, 2));

    assertRestored(lost);
  }

  @Test
  @Tag(ASSURANCE)
  @DisplayName("all at once, and they boot. Nothing is rebuilt and nothing is lost")
  void allBoot() {
    start(GRACE);
    Baseline kept = baseline(cluster, List.of());

    nodes.powerOff(nodes.names());
    since = Instant.now();
    nodes.powerOn(nodes.names());
    awaitWrites(kept);
    kept.survivor().awaitSeen();

    assertNothingLost(kept);
  }

  @Test
  @Tag(ASSURANCE)
  @DisplayName("two, with all pods of the operator. Each of twelve clusters is restored")
  void twelveAtOnce() {
    var clusters = IntStream.range(0, 12).mapToObj(i -> createApart("many-" + i, ON_NODE)).toList();
    clusters.forEach(TestCluster::awaitHealthy);
    List<String> doomed = nodes.withAllOperators(2);
    List<Baseline> lost = clusters.stream().map(each -> baseline(each, doomed)).toList();

    awaitNextLeader(() -> nodes.delete(doomed));
    lost.forEach(this::awaitWrites);
    nodes.join(2);
    since = Instant.now();

    lost.forEach(this::assertRestored);
  }

  @Test
  @Tag(ASSURANCE)
  @DisplayName("or they are drained, one after another, all through a recovery")
  void drained() {
    start(GRACE, ON_NODE, apart("demo"));
    Baseline lost = Baseline.of(cluster, 0);

    keepDeleting(List.of(1, 2));
    since = Instant.now();
    while (!cluster.phase().equals("Completed")) {
      assertThat(Instant.now()).as(cluster::describe).isBefore(since.plus(LIMIT.multipliedBy(3)));
      nodes.names().forEach(nodes::drain);
    }

    assertRestored(lost);
  }

  private TestCluster createApart(String name, String volumes) {
    TestCluster created = forThisTest(name);
    created.create(TLS, GRACE, apart(name), volumes, Application.compacting());
    return created;
  }

  private Baseline baseline(TestCluster of, List<String> doomed) {
    of.awaitHealthy();
    applications.liveIn(of);
    var staying = of.members().stream().filter(member -> !doomed.contains(member.node())).toList();
    return new Baseline(staying, staying.get(0).writeSixKeys());
  }

  /** They lose their power, and when another operator leads, a cloud deletes them. */
  private void lose(List<String> doomed) {
    awaitNextLeader(() -> nodes.powerOff(doomed));
    nodes.delete(doomed);
    since = Instant.now();
  }

  private void awaitNextLeader(Runnable blow) {
    var operator = new OperatorDeployment(site.client());
    String former = operator.leader().orElseThrow().getMetadata().getUid();
    blow.run();
    since = Instant.now();
    cluster.await(
        "another operator leads",
        () -> !operator.leader().orElseThrow().getMetadata().getUid().equals(former));
    print("another operator leads");
  }

  private void awaitWrites(Baseline before) {
    before.survivor().awaitWrites();
    print(before.survivor().cluster().name() + " takes writes");
  }

  /** The operator's word may be an old one, so this also looks at where the pods are. */
  private void awaitWhole(TestCluster struck) {
    struck.await(
        "it is whole",
        () -> nodes.names().containsAll(struck.each(TestMember::node)) && struck.isHealthy());
    print(struck.name() + " is whole");
  }

  private void assertRestored(Baseline before) {
    awaitWhole(before.survivor().cluster());
    before.assertRecoveredBy("Restore");
    assertThat(before.survivor().cluster().attempts()).isEqualTo(1);
  }

  private void assertNothingLost(Baseline before) {
    awaitWhole(before.survivor().cluster());
    before.assertNothingLost();
  }

  private void print(String what) {
    double seconds = Duration.between(since, Instant.now()).toMillis() / 1e3;
    System.out.printf(Locale.ROOT, "DISASTER %s after %.1f s%n", what, seconds);
  }
}
