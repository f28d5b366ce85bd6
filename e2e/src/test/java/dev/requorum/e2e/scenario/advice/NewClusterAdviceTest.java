package dev.requorum.e2e.scenario.advice;

import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.fixture.Yaml;
import dev.requorum.e2e.stage.InOrder;
import dev.requorum.e2e.world.BackupBucket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@InOrder
@DisplayName("A snapshot brings the data into a new cluster")
class NewClusterAdviceTest extends AdviceScenario {
  private static final List<Integer> LOST = List.of(1, 2);

  @AutoClose private BackupBucket bucket;

  @BeforeAll
  void openBucket() {
    bucket = new BackupBucket(site.world(), namespace, false);
    operator();
  }

  @Test
  @DisplayName("if the claim of the survivor is marked for deletion")
  void doomed() {
    TestCluster doomed = forThisTest("doomed");
    doomed.start();
    TestMember survivor = doomed.member(0);
    Map<String, String> keys = survivor.writeSixKeys();
    survivor.claim().delete();
    doomed.holdDown(LOST);
    doomed.members(LOST).forEach(member -> member.claim().delete());
    doomed.members(LOST).forEach(member -> member.pod().delete());
    awaitShown(doomed, "SurvivorVolumeDoomed");

    Yaml.patch(survivor.volume(), "spec: {persistentVolumeReclaimPolicy: Retain}");
    save(survivor);

    awaitHealthyWith(createFromSnapshotOf(survivor), keys);
  }

  @Test
  @DisplayName("if the members have no claims, and lose their quorum")
  void withoutClaims() {
    TestCluster unsafe = forThisTest("unsafe");
    unsafe.start("storageSpec: null");
    TestMember survivor = unsafe.member(0);
    Map<String, String> keys = survivor.writeSixKeys();
    unsafe.holdDown(LOST);
    awaitShown(unsafe, "StorageNotRecoverable");

    save(survivor);

    awaitHealthyWith(createFromSnapshotOf(survivor), keys);
  }

  @Test
  @DisplayName("if the only member has lost its volume, and the operator has no backup")
  void single() {
    TestCluster single = forThisTest("single");
    single.start("size: 1");
    Map<String, String> keys = single.member(0).writeSixKeys();
    save(single.member(0));
    single.loseAllDisks();
    awaitShown(single, "SingleMember");

    awaitHealthyWith(createFromSnapshotOf(single.member(0)), keys);
  }

  private void save(TestMember member) {
    member.etcdctl("snapshot", "save", bucket.directory().resolve(member.name()).toString());
  }

  private TestCluster createFromSnapshotOf(TestMember member) {
    TestCluster next = forThisTest("after-" + member.cluster().name());
    next.create(
        bucket.backup("30d"),
        "size: 1, bootstrap: {snapshot: {file: %s}}".formatted(member.name()));
    return next;
  }
}
