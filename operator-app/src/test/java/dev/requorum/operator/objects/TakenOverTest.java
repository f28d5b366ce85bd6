package dev.requorum.operator.objects;

import static dev.requorum.operator.spec.SampleClusters.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("O02")
@DisplayName("The StatefulSet of a cluster that etcd-operator made")
class TakenOverTest extends ObjectsFixture {

  @BeforeEach
  void madeByEtcdOperator() {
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

  @Test
  @DisplayName("keeps its pod template and its DNS domain, so that no member is restarted")
  void templateStays() {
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
  @ValueSource(booleans = {true, false})
  @DisplayName("follows a changed manifest; pods keep their user, and get ready without a quorum")
  void changesArrive(boolean afterTakingOver) {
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
}
