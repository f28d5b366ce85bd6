package dev.requorum.e2e.scenario;

import static dev.requorum.e2e.scenario.Check.that;

import dev.requorum.fabric8.internal.ClaimAnnotations;
import dev.requorum.fabric8.status.DataLossStatus;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** A cluster as it was before a loss, and what must hold when it is back. */
public final class Baseline {
  /** The members' mount, which is the data directory until the first rebuild. */
  private static final String MOUNT = "/var/lib/etcd";

  private static final String FORCE = "force-new-cluster";

  private final TestCluster cluster;
  private final List<TestMember> kept;
  private final Map<String, String> keys;
  private final List<String> claims;
  private final TestMember.Status before;
  private final String directory;

  /**
   * Notes how the cluster is now.
   *
   * @param kept the members whose volumes are going to stay. The first one goes on running
   */
  public Baseline(List<TestMember> kept, Map<String, String> keys) {
    this.kept = kept;
    this.keys = keys;
    cluster = survivor().cluster();
    claims = claimsNow();
    before = survivor().status();
    directory = directoryNow();
  }

  /** Writes six keys through the first of the members whose volumes are going to stay. */
  public static Baseline of(TestCluster cluster, Integer... kept) {
    return new Baseline(cluster.members(List.of(kept)), cluster.member(kept[0]).writeSixKeys());
  }

  public TestMember survivor() {
    return kept.get(0);
  }

  public String directory() {
    return directory;
  }

  /** Waits for the end of the recovery, and asserts {@link #recovered}. */
  public void assertRecovered() {
    cluster.awaitCompleted();
    require(recovered());
  }

  /** Waits for the end of the recovery, and asserts its strategy and {@link #all} checks. */
  public void assertRecoveredBy(String strategy) {
    cluster.awaitCompleted();
    require(
        List.of(
            that(
                "rebuilt by " + strategy,
                () -> cluster.recovery().plan.strategy,
                strategy::equals)));
    require(all());
  }

  /** Waits until the cluster is healthy, and asserts that it was never rebuilt. */
  public void assertNothingLost() {
    cluster.awaitHealthy();
    require(
        List.of(
            keysEverywhere(),
            that("the same cluster id", () -> ids(cluster), Set.of(before.clusterId())::equals),
            that("no attempt", cluster::attempts, attempts -> attempts == 0),
            that(
                "no loss is reported",
                () -> cluster.condition("DataLossPossible").getStatus(),
                "False"::equals)));
  }

  private void require(List<Check> checks) {
    if (!checks.stream().allMatch(Check::holds)) {
      throw new AssertionError(Check.failures(checks) + "\n" + cluster.describe());
    }
  }

  /** What holds of any healthy cluster, rebuilt or not. */
  public static List<Check> healthy(TestCluster cluster) {
    int size = cluster.members().size();
    return List.of(
        that(size + " healthy voting members", () -> voters(cluster), all -> all.size() == size),
        that("no " + FORCE + " flag or annotation left", () -> forced(cluster), List::isEmpty),
        that("one shared cluster id", () -> ids(cluster), ids -> ids.size() == 1));
  }

  /** All members, keys and claims are there, and the loss is reported. */
  private List<Check> recovered() {
    TestMember added = cluster.member(survivor().ordinal() == 0 ? cluster.members().size() - 1 : 0);
    List<Check> checks = new ArrayList<>(healthy(cluster));
    Collections.addAll(
        checks,
        that(
            "a node-local read on a re-added member returns the data",
            () -> added,
            member -> member.has(keys)),
        keysEverywhere(),
        that("the retained revision is above 1", () -> loss().retainedRevision, last -> last > 1),
        that("at least one attempt is counted", cluster::attempts, attempts -> attempts >= 1),
        that("the loss message is set", () -> loss().message, message -> !message.isBlank()),
        that(
            "the survivor's claim is the same as before",
            survivor()::claimUid,
            claims.get(0)::equals));
    return checks;
  }

  /** The cluster is recovered, and runs in new directories beside the original data. */
  public List<Check> all() {
    List<Check> checks = recovered();
    if (isRestored()) {
      Collections.addAll(
          checks,
          that(
              "the cluster id is another one, and both are told",
              () -> ids(cluster),
              now -> isReported(now) && !now.contains(before.clusterId())),
          that(
              "the revision is raised by the bump",
              () -> cluster.each(member -> member.status().revision()),
              this::areRaised),
          that(
              "revisions from before are compacted",
              this::readThePast,
              answer -> answer.contains("required revision has been compacted")));
    } else {
      checks.add(
          that(
              "the cluster id is as before, and is told",
              () -> ids(cluster),
              now -> isReported(now) && now.contains(before.clusterId())));
    }
    Collections.addAll(
        checks,
        that(
            "all members use a new directory",
            this::directoryNow,
            now -> !now.equals(directory) && now.equals(MOUNT + "/" + recordedDirectory())),
        that("the original data is where it was", this::originalRevisions, this::areIntact),
        that("no claim was deleted by the operator", this::claimsNow, claims::equals),
        that(
            "the claims say what is kept on them",
            () -> kept,
            all -> all.stream().allMatch(this::isMarked)),
        that("no restore pod is left", cluster.restorePod()::get, Objects::isNull));
    return checks;
  }

  private Check keysEverywhere() {
    return that(
        "all %d keys on every member".formatted(keys.size()),
        () -> cluster.each(member -> member.has(keys)),
        answers -> !answers.contains(false));
  }

  private static List<String> voters(TestCluster cluster) {
    cluster.members().forEach(m -> m.etcdctl("endpoint", "health", "--command-timeout=30s"));
    return cluster.member(0).voters();
  }

  private static List<String> forced(TestCluster cluster) {
    StatefulSet set = cluster.statefulSet().require();
    List<Container> all = new ArrayList<>(set.getSpec().getTemplate().getSpec().getContainers());
    all.addAll(cluster.each(TestMember::container));
    List<String> words = new ArrayList<>(set.getMetadata().getAnnotations().keySet());
    all.forEach(container -> words.add(container.getCommand() + " " + container.getArgs()));
    return words.stream().filter(word -> word.contains(FORCE)).toList();
  }

  private static Set<String> ids(TestCluster cluster) {
    return Set.copyOf(cluster.each(member -> member.status().clusterId()));
  }

  private boolean isReported(Set<String> ids) {
    return before.clusterId().equals(loss().clusterIdBefore)
        && ids.equals(Set.of(loss().clusterIdAfter));
  }

  private boolean areRaised(List<Long> revisions) {
    DataLossStatus loss = loss();
    return loss.revisionBump > 0
        && loss.retainedRevision >= before.revision()
        && Collections.min(revisions) >= loss.retainedRevision + loss.revisionBump;
  }

  private String readThePast() {
    try {
      return survivor().etcdctl("get", "--rev=" + before.revision(), "any");
    } catch (RuntimeException refused) {
      return refused.toString();
    }
  }

  private Map<String, Long> originalRevisions() {
    return kept.stream().collect(Collectors.toMap(TestMember::name, m -> m.revisionIn(directory)));
  }

  private boolean areIntact(Map<String, Long> revisions) {
    Long ofSurvivor = revisions.get(cluster.recovery().plan.survivor.name);
    return Collections.min(revisions.values()) > 1
        && (!isRestored() || loss().retainedRevision.equals(ofSurvivor));
  }

  private boolean isMarked(TestMember member) {
    String former = directory.equals(MOUNT) ? "." : directory.substring(MOUNT.length() + 1);
    return List.of(member.claimAnnotation(ClaimAnnotations.KEPT).split(","))
            .contains(cluster.recovery().id + "=" + former)
        && member.claimAnnotation(ClaimAnnotations.DIRECTORY).equals(recordedDirectory())
        && !member.claimAnnotation(ClaimAnnotations.MEMBER).isEmpty();
  }

  private boolean isRestored() {
    return cluster.recovery().plan.strategy.equals("Restore");
  }

  private DataLossStatus loss() {
    return cluster.recovery().dataLoss;
  }

  private List<String> claimsNow() {
    return kept.stream().map(TestMember::claimUid).toList();
  }

  private String directoryNow() {
    return cluster.state().require().getData().get("ETCD_DATA_DIR");
  }

  private String recordedDirectory() {
    return cluster.recovery().lastKnown.directory;
  }
}
