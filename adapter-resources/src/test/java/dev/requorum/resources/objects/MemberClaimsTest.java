package dev.requorum.resources.objects;

import static dev.requorum.resources.validation.SampleClusters.request;
import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.Action;
import dev.requorum.core.Decision;
import dev.requorum.core.Observation;
import dev.requorum.core.engine.Turn;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Verdict;
import dev.requorum.fabric8.Fabric8Workload;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.record.LastKnown;
import dev.requorum.ports.record.RecoveryRecord;
import dev.requorum.ports.record.SampleRecords;
import dev.requorum.resources.objects.Ensured.Refusal;
import dev.requorum.resources.world.OperatorWorld;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A manifest that asks for other volumes than before")
class MemberClaimsTest extends ObjectsFixture {

  private static final RecoveryRecord SERVING =
      NEW.withLastKnown(new LastKnown(true, Optional.empty(), List.of()));

  @Test
  @DisplayName("is followed by members that never had one")
  void corrected() {
    List<String> claims = start("1Gi", "fast-ssd");

    renew(Verdict.UNDETERMINED, NEW);

    awaitOthersThan(claims);
    assertThat(claims()).extracting("spec.storageClassName").containsOnly("standard");
    assertThat(claims()).map(ClaimTemplate::size).containsOnly(new Quantity("2Gi"));
  }

  @Test
  @DisplayName("gets a StatefulSet that differs in nothing else; pods and volumes with data stay")
  void keepsTheRest() {
    List<String> claims = start("1Gi", "fast-ssd");
    edit(
        statefulSet(),
        set -> {
          set.getSpec().getOrdinals().setStart(1);
          set.getSpec().setReplicas(2);
          set.getMetadata().getAnnotations().put("operator.etcd.io/called-off", "i-1");
          set.getSpec().getTemplate().getMetadata().setAnnotations(Map.of("by", "an older one"));
        });
    bindClaims();
    StatefulSet before = awaitController();
    List<String> pods = uids(all(Pod.class));

    renew(Verdict.QUORATE, SERVING);
    grow(Verdict.QUORATE, SERVING);

    StatefulSet after = awaitController();
    assertThat(after.getMetadata().getUid()).isNotEqualTo(before.getMetadata().getUid());
    assertThat(after)
        .usingRecursiveComparison()
        .comparingOnlyFields(
            "metadata.annotations", "metadata.labels", "spec", "status.updateRevision")
        .ignoringFields("spec.volumeClaimTemplates")
        .isEqualTo(before);
    assertThat(uids(claims())).isEqualTo(claims);
    assertThat(uids(all(Pod.class))).isEqualTo(pods);
    assertThat(state().getMetadata().getAnnotations()).isNullOrEmpty();
  }

  @Test
  @DisplayName("starts as a new cluster if it is made again, since the first one got no volumes")
  void madeAgain() {
    List<String> claims = start("1Gi", "fast-ssd");
    admin.resourceList(existing()).delete();
    orphanMembers();
    long second = Instant.now().getEpochSecond(); // Kubernetes counts ages in whole seconds
    eventually(() -> assertThat(Instant.now().getEpochSecond()).isGreaterThan(second));

    askFor("2Gi", "standard");
    ensure(NEW);

    assertThat(state().getData()).containsEntry("ETCD_INITIAL_CLUSTER_STATE", "new");
    awaitOthersThan(claims);
  }

  @Test
  @DisplayName("deletes nothing without a quorum, in a rebuild, or if Kubernetes refuses it")
  void notNow() {
    start("1Gi", "fast-ssd");
    var before = statefulSet().getMetadata();

    askFor("2Gi", "standard");
    assertThat(grow(Verdict.LOST, SERVING)).isEmpty();
    assertThat(grow(Verdict.UNDETERMINED, SERVING)).isEmpty();
    assertThat(grow(Verdict.QUORATE, SampleRecords.rebuilding())).isEmpty();
    askFor("1Gi", "Fast SSD");
    assertThat(grow(Verdict.QUORATE, SERVING).orElseThrow().why())
        .contains("storageClassName", "Fast SSD");

    assertThat(statefulSet().getMetadata().getUid()).isEqualTo(before.getUid());
    assertThat(statefulSet().isMarkedForDeletion()).isFalse();
  }

  @Test
  @DisplayName("can take a larger size back until all volumes have it")
  void takenBack() {
    start("2Gi", "standard");
    bindClaims();
    askFor("1Gi", "standard");

    String why =
        "spec.storageSpec.volumeSizeRequest must be 2Gi or more, because no volume can shrink";
    assertThat(grow(Verdict.QUORATE, SERVING)).contains(new Refusal(Reason.INVALID_SPEC, why));
    assertThat(statefulSet().isMarkedForDeletion()).isFalse();

    leaveClaim("etcd-data-demo-7", Map.of());
    assertThat(grow(Verdict.QUORATE, SERVING)).isEmpty();
    assertThat(statefulSet().isMarkedForDeletion()).isTrue();
  }

  @Test
  @DisplayName("expands claims if their storage class allows it, and shrinks none")
  void expands() {
    world.add(null, StorageClass.class, namespace, "provisioner: test");
    StorageClass storageClass = admin.resources(StorageClass.class).withName(namespace).get();
    start("1Gi", namespace);
    bindClaims();
    for (PersistentVolumeClaim claim : claims()) {
      OperatorWorld.patchStatus(admin.resource(claim), "phase: Bound, capacity: {storage: 1Gi}");
    }

    askFor("2Gi", namespace);
    assertThat(grow(Verdict.LOST, SERVING).orElseThrow().why())
        .startsWith("Only new volumes get 2Gi (volumeSizeRequest)")
        .contains("storageclass")
        .hasSizeLessThanOrEqualTo(250);

    edit(storageClass, live -> live.setAllowVolumeExpansion(true));
    askFor("5Gi", namespace);
    eventually(() -> assertThat(grow(Verdict.LOST, SERVING)).isEmpty());
    askFor("2Gi", namespace);
    assertThat(grow(Verdict.LOST, SERVING)).isEmpty();
    assertThat(claims()).map(ClaimTemplate::size).containsOnly(new Quantity("5Gi"));
  }

  private void askFor(String size, String storageClass) {
    ask("storageSpec: {volumeSizeRequest: %s, storageClassName: %s}".formatted(size, storageClass));
  }

  /** Creates the objects, and returns the uids of the claims. */
  private List<String> start(String size, String storageClass) {
    askFor(size, storageClass);
    ensure(NEW);
    awaitController();
    return uids(claims());
  }

  /** One operator deletes the StatefulSet, and another one creates the next. */
  private void renew(Verdict verdict, RecoveryRecord record) {
    askFor("2Gi", "standard");
    assertThat(grow(verdict, record)).isEmpty();
    assertThat(objects.ensure(request(cluster), record, () -> false))
        .as("while Kubernetes deletes it")
        .isInstanceOf(Ensured.Overtaken.class);
    assertThat(statefulSet().getFinalizers()).containsExactly("orphan");
    orphanMembers();
    edit(statefulSet(), set -> set.removeFinalizer("orphan"));
    assertThat(List.of(ensure(record), ensure(record))).containsOnly(DONE);
  }

  private void awaitOthersThan(List<String> former) {
    eventually(
        () -> {
          grow(Verdict.UNDETERMINED, NEW);
          assertThat(uids(claims())).hasSize(3).doesNotContainAnyElementsOf(former);
        });
  }

  /** What the garbage collector does with the policy Orphan. */
  private void orphanMembers() {
    Stream.<HasMetadata>concat(all(Pod.class).stream(), claims().stream())
        .forEach(one -> edit(one, live -> live.getMetadata().setOwnerReferences(List.of())));
  }

  private void bindClaims() {
    claims().forEach(claim -> edit(claim, live -> live.getSpec().setVolumeName("somewhere")));
  }

  private StatefulSet awaitController() {
    int pods = statefulSet().getSpec().getReplicas();
    eventually(
        () ->
            assertThat(StatefulSets.currentStatus(statefulSet()))
                .map(status -> status.getReplicas())
                .contains(pods));
    return statefulSet();
  }

  private List<PersistentVolumeClaim> claims() {
    return all(PersistentVolumeClaim.class);
  }

  private static List<String> uids(List<? extends HasMetadata> objects) {
    return objects.stream().map(object -> object.getMetadata().getUid()).toList();
  }

  private Optional<Refusal> grow(Verdict verdict, RecoveryRecord record) {
    return objects(operator).growClaims(cluster, turn(verdict, record));
  }

  private Turn turn(Verdict verdict, RecoveryRecord record) {
    Observation seen =
        new Observation(
            Instant.now(),
            request(cluster).goal(),
            new Fabric8Workload(admin).observe(cluster.ref()),
            new EtcdView(Map.of(), Fact.unknown("not asked")),
            Fact.unknown("not looked for"));
    return new Turn(
        seen,
        new Assessment(verdict, List.of(), Optional.empty(), Optional.empty(), "made up"),
        new Decision(record, Action.none(), Reason.AS_DESIRED, "", false, Duration.ZERO, List.of()),
        Optional.empty(),
        Duration.ZERO);
  }
}
