package dev.requorum.resources.objects;

import static dev.requorum.resources.validation.SampleClusters.READER;
import static dev.requorum.resources.validation.SampleClusters.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import dev.requorum.resources.validation.SpecReader;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The members' pod template")
class EtcdStatefulSetTest extends ObjectsFixture {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    77 | etcd      | size: 5, recovery: {gracePeriod: 5s}
    77 | etcd      | etcdOptions: [], podTemplate: {metadata: {}, spec: {tolerations: []}}
    10 | here/etcd | imageRegistry: here/etcd
    10 | new/etcd  | etcdOptions: [--snapshot-count=5000]
    10 | new/etcd  | podTemplate: {metadata: {annotations: {restartedAt: today}}}
    """)
  @DisplayName("gets the operator's new defaults only when the manifest changes the pods")
  void defaults(long gracePeriod, String registry, String fields) {
    ensure(NEW);
    edit(
        statefulSet(),
        set -> set.getSpec().getTemplate().getSpec().setTerminationGracePeriodSeconds(77L));
    ask(fields);
    SpecReader upgraded = new SpecReader(READER.defaults(), "new/etcd", READER.domains());
    objects = objects(operator);

    ensure(upgraded.request(cluster).orElseThrow(), NEW, false);

    assertThat(pod().getTerminationGracePeriodSeconds()).isEqualTo(gracePeriod);
    assertThat(etcd().getImage()).isEqualTo(registry + ":v3.6.16");
  }

  @Test
  @Tag("S14")
  @DisplayName("changes without disturbing the ordinals, the flag and the mark of the engine")
  void engineOwned() {
    ensure(NEW);
    Map<String, String> armed = Map.of("operator.etcd.io/force-new-cluster", "i-1");
    edit(
        statefulSet(),
        set -> {
          set.getSpec().setReplicas(1);
          set.getSpec().getOrdinals().setStart(2);
          EtcdContainer.of(set).container().getArgs().add("--force-new-cluster");
          set.getMetadata().setAnnotations(armed);
        });
    ask("etcdOptions: [--debug]");

    ensure(NEW);

    assertThat(StatefulSets.window(statefulSet())).isEqualTo(new OrdinalWindow(2, 1));
    assertThat(statefulSet().getMetadata().getAnnotations()).containsAllEntriesOf(armed);
    assertThat(etcd().getArgs()).endsWith("--debug", "--force-new-cluster");
  }

  @Test
  @DisplayName("gets only places and resources from the manifest while the quorum is lost")
  void whileQuorumIsLost() {
    ensure(NEW);
    String pods = "podTemplate: {spec: {nodeSelector: {a: b}, resources: {limits: {cpu: 1}}}}";
    ask("etcdOptions: [--debug], " + pods);
    List<String> before = etcd().getArgs();

    ensure(request(cluster), NEW, true);

    assertThat(EtcdStatefulSet.placing(request(cluster), statefulSet()).isEmpty()).isTrue();
    assertThat(pod().getNodeSelector()).containsEntry("a", "b");
    assertThat(etcd().getResources().getLimits()).containsKey("cpu");
    assertThat(etcd().getArgs()).isEqualTo(before);
    assertThat(StatefulSets.annotation(statefulSet(), StatefulSets.SAME_BUT_SERVING)).isPresent();

    ensure(NEW);

    assertThat(etcd().getArgs()).contains("--debug");
    assertThat(StatefulSets.annotation(statefulSet(), StatefulSets.SAME_BUT_SERVING)).isEmpty();

    ask("podTemplate: {spec: {resources: {limits: {cpu: lots}}}}");
    refusal(Reason.ACT_REFUSED, ensure(request(cluster), NEW, true));
  }

  @Test
  @Tag("O02")
  @DisplayName("stays as etcd-operator made it, with its DNS domain, so that no member restarts")
  void takenOver() {
    madeByEtcdOperator();
    var theirs = statefulSet().getSpec().getTemplate();

    assertThat(ensure(NEW)).isEqualTo(DONE);

    var after = statefulSet();
    assertThat(after.getSpec().getTemplate()).isEqualTo(theirs);
    assertThat(after.getSpec().getUpdateStrategy().getType()).isEqualTo("OnDelete");
    assertThat(after.getMetadata().getLabels()).containsAllEntriesOf(Ownership.selector(cluster));
    var more =
        EtcdStatefulSet.changes(request(cluster), after, Instant.now(), Duration.ZERO, List::of);
    assertThat(more.isEmpty()).as("nothing is left to change").isTrue();
    assertThat(new MemberDomains(operator, "example").apply(cluster)).isEqualTo("cluster.local");
  }

  @ParameterizedTest
  @Tag("O02")
  @ValueSource(booleans = {true, false})
  @DisplayName("of etcd-operator follows changes, keeps its user, and needs no quorum to be ready")
  void changesArrive(boolean afterTakingOver) {
    madeByEtcdOperator();
    if (afterTakingOver) {
      ensure(NEW);
    }
    cluster.getSpec().version = "v3.6.17";
    cluster.getSpec().etcdOptions.add("--debug");

    assertThat(ensure(NEW)).isEqualTo(DONE);

    assertThat(etcd().getImage()).endsWith(":v3.6.17");
    assertThat(etcd().getArgs()).endsWith("--auto-compaction-retention=1h", "--debug");
    assertThat(statefulSet().getSpec().getPodManagementPolicy()).isEqualTo("OrderedReady");
    assertThat(etcd().getReadinessProbe()).isNull();
    assertThat(pod().getSecurityContext().getRunAsUser()).isNull();
  }

  private void madeByEtcdOperator() {
    var theirs = admin.load(getClass().getResourceAsStream("/made-by-etcd-operator.yaml")).items();
    theirs.forEach(object -> object.getMetadata().setNamespace(namespace));
    admin.resource(cluster).delete();
    admin.resource(theirs.get(0)).create();
    cluster = world.find(namespace, "demo");
    for (HasMetadata object : theirs.subList(1, theirs.size())) {
      object.getMetadata().setOwnerReferences(Ownership.metadata(cluster, "").getOwnerReferences());
      admin.resource(object).create();
    }
  }
}
