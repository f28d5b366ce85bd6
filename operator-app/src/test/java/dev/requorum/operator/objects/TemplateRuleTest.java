package dev.requorum.operator.objects;

import static dev.requorum.operator.spec.SampleClusters.READER;
import static dev.requorum.operator.spec.SampleClusters.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.internal.EtcdContainer;
import dev.requorum.fabric8.internal.StatefulSets;
import dev.requorum.operator.spec.SpecReader;
import dev.requorum.ports.kubernetes.OrdinalWindow;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The members' pod template")
class TemplateRuleTest extends ObjectsFixture {

  @BeforeEach
  void madeByAnotherVersionOfTheOperator() {
    ensure(NEW);
    edit(
        statefulSet(),
        set -> set.getSpec().getTemplate().getSpec().setTerminationGracePeriodSeconds(77L));
  }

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
  }
}
