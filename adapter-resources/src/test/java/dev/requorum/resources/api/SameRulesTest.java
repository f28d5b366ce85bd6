package dev.requorum.resources.api;

import static dev.requorum.resources.validation.SampleClusters.READER;
import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.requorum.resources.validation.SampleClusters;
import dev.requorum.resources.validation.Times;
import dev.requorum.resources.world.OperatorWorld;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("O01")
@DisplayName("The definition, in a real API server,")
class SameRulesTest {

  private static final String RESOURCES = "adapter-resources/src/test/resources/";
  private static final String RULES = "x-kubernetes-validations";
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  private final OperatorWorld world = OperatorWorld.shared();

  /** A row of judged-alike.txt. */
  record Manifest(String fields, Optional<String> refusal) {}

  static Stream<Manifest> manifests() {
    return OperatorWorld.read(RESOURCES + "judged-alike.txt")
        .replace("TO_CLAIM", "destination: {provider: volume, volume: {claimName: b}}")
        .replace("CLAIMS", "storageSpec: {volumeSizeRequest: 1Gi}")
        .lines()
        .filter(line -> !line.startsWith("#"))
        .map(line -> List.of(line.split(" \\| ")))
        .map(cells -> new Manifest(cells.get(0), cells.stream().skip(1).findFirst()));
  }

  @ParameterizedTest
  @MethodSource("manifests")
  @DisplayName("refuses what the operator refuses, and accepts what it accepts")
  void alike(Manifest manifest) {
    var byOperator = READER.refusal(SampleClusters.cluster(manifest.fields()));
    var cluster = object(OperatorWorld.definition("etcdclusters"), "demo", manifest).dryRun();

    if (manifest.refusal().isPresent()) {
      assertThat(byOperator).get().asString().contains(manifest.refusal().get());
      assertThatThrownBy(cluster::create).hasMessageContaining(manifest.refusal().get());
    } else {
      assertThat(byOperator).isEmpty();
      assertThatCode(cluster::create).doesNotThrowAnyException();
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "/typed-times.txt", delimiter = '|')
  @Tag("assurance")
  @DisplayName("takes the times that the operator and the plugin take")
  void times(String typed, Instant meant) {
    assertThat(Times.instant(typed)).isEqualTo(Optional.ofNullable(meant));
    Optional<String> refusal = Optional.of(TimeForms.HINT).filter(any -> meant == null);
    String from =
        "storageSpec: {volumeSizeRequest: 1Gi}, bootstrap: {backup: {cluster: a, %s: '%s', destination: {provider: volume, volume: {claimName: b}}}}";
    alike(new Manifest(from.formatted("at", typed), refusal));
    alike(new Manifest(from.formatted("before", typed), refusal));

    String yaml =
        "apiVersion: operator.etcd.io/v1alpha1\nkind: EtcdRestore\nmetadata: {name: a}\nspec: {clusterRef: a, at: '%s'}";
    var restore =
        world
            .admin()
            .resource(Serialization.unmarshal(yaml.formatted(typed), EtcdRestore.class))
            .inNamespace("default")
            .dryRun();
    refusal.ifPresentOrElse(
        why -> assertThatThrownBy(restore::create).hasMessageContaining(why),
        () -> assertThatCode(restore::create).doesNotThrowAnyException());
  }

  @Test
  @DisplayName("lets a refused manifest that was stored before get a status, and be paused")
  void stored() {
    List<Manifest> refused = manifests().filter(one -> one.refusal().isPresent()).toList();
    CustomResourceDefinition lax = inAnotherGroup(withoutRules());
    world.admin().resource(lax).create();
    eventually(
        () ->
            assertThatCode(object(lax, "new", refused.get(0)).dryRun()::create)
                .doesNotThrowAnyException());
    refused.forEach(one -> object(lax, "stored-" + refused.indexOf(one), one).create());

    // The API server still writes the status of the new definition, which can cause a conflict.
    eventually(
        () -> {
          var strict = inAnotherGroup(OperatorWorld.definition("etcdclusters"));
          assertThatCode(world.admin().resource(strict)::update).doesNotThrowAnyException();
        });
    eventually(
        () ->
            assertThatThrownBy(object(lax, "new", refused.get(0)).dryRun()::create)
                .hasMessageContaining("code=422"));

    assertThat(refused)
        .allSatisfy(
            one -> {
              var cluster = object(lax, "stored-" + refused.indexOf(one), one);
              cluster.subresource("status").patch(MERGE, "{\"status\": {\"memberCount\": 3}}");
              var paused = cluster.patch(MERGE, "{\"spec\": {\"paused\": true, \"size\": 5}}");
              assertThat(paused.<Integer>get("status", "memberCount")).isEqualTo(3);
              assertThat(paused.<Boolean>get("spec", "paused")).isTrue();
            });
  }

  @Test
  @DisplayName("has no new rule that Kubernetes 1.31 would hold against the status of an object")
  void newRules() {
    List<String> released =
        OperatorWorld.read(RESOURCES + "rules-of-the-first-release.txt").lines().toList();

    assertThat(asTree().findValues(RULES))
        .flatMap(rules -> rules.findValuesAsText("rule"))
        .filteredOn(rule -> !released.contains(rule))
        .as("begin a new rule with ValidationRules.UNCHANGED")
        .isNotEmpty()
        .allMatch(rule -> rule.contains("oldSelf"));
  }

  private static JsonNode asTree() {
    String json = Serialization.asJson(OperatorWorld.definition("etcdclusters"));
    return Serialization.unmarshal(json, JsonNode.class);
  }

  private static CustomResourceDefinition withoutRules() {
    JsonNode definition = asTree();
    for (var rest = definition.findParents(RULES);
        !rest.isEmpty();
        rest = definition.findParents(RULES)) {
      rest.forEach(field -> ((ObjectNode) field).remove(RULES));
    }
    return Serialization.unmarshal(definition.toString(), CustomResourceDefinition.class);
  }

  /** Other tests use the real definition at the same time. */
  private static CustomResourceDefinition inAnotherGroup(CustomResourceDefinition definition) {
    definition.getSpec().setGroup("stored.example.com");
    definition.getMetadata().setName("etcdclusters.stored.example.com");
    return definition;
  }

  private Resource<GenericKubernetesResource> object(
      CustomResourceDefinition definition, String name, Manifest manifest) {
    String yaml =
        SampleClusters.manifest(manifest.fields())
            .replace("namespace: test, name: demo", "name: " + name)
            .replace(EtcdCluster.GROUP, definition.getSpec().getGroup());
    var kind =
        new ResourceDefinitionContext.Builder()
            .withGroup(definition.getSpec().getGroup())
            .withVersion("v1alpha1")
            .withKind("EtcdCluster")
            .withPlural("etcdclusters")
            .withNamespaced(true);
    return world
        .admin()
        .genericKubernetesResources(kind.build())
        .inNamespace("default")
        .resource(Serialization.unmarshal(yaml, GenericKubernetesResource.class));
  }
}
