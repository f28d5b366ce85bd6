package dev.requorum.operator.certificates;

import dev.requorum.fabric8.internal.JsonPatch;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.objects.Ownership;
import dev.requorum.operator.spec.IssuerAsked;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Certificates and issuers of one cluster. A write fails with 409 if another client was faster.
 *
 * <p>RBAC: {@code certificates} get, create, patch; {@code issuers} get, create; {@code
 * clusterissuers} get.
 */
record CertManagerObjects(KubernetesClient client, EtcdCluster cluster) {

  static final String GROUP = "cert-manager.io";
  private static final String CERTIFICATE = "Certificate";

  Optional<GenericKubernetesResource> find(String kind, String name) {
    return Optional.ofNullable(all(kind).withName(name).get());
  }

  /** Creates the issuer that signs with the CA of the cluster, if it is missing. */
  IssuerAsked ownIssuer() {
    IssuerAsked own = new IssuerAsked(IssuerAsked.NAMESPACED, cluster.name() + "-ca");
    findOrCreate(
        own.kind(), own.name(), Map.of("ca", Map.of("secretName", Use.CA.issuedSecret(cluster))));
    return own;
  }

  /** Creates a Certificate, or replaces what it asks for. */
  GenericKubernetesResource write(Use use, Map<String, Object> spec) {
    GenericKubernetesResource live = findOrCreate(CERTIFICATE, use.secret(cluster), spec);
    String patch = new JsonPatch().set("/spec", spec).lockedTo(live);
    return spec.equals(live.get("spec"))
        ? live
        : all(CERTIFICATE).resource(live).patch(JsonPatch.CONTEXT, patch);
  }

  private GenericKubernetesResource findOrCreate(
      String kind, String name, Map<String, Object> spec) {
    GenericKubernetesResource wanted =
        new GenericKubernetesResourceBuilder()
            .withApiVersion(GROUP + "/v1")
            .withKind(kind)
            .withMetadata(Ownership.metadata(cluster, name))
            .addToAdditionalProperties("spec", spec)
            .build();
    return find(kind, name)
        .map(live -> NameTakenException.unlessOwned(cluster, live))
        .orElseGet(() -> all(kind).resource(wanted).create());
  }

  private NonNamespaceOperation<GenericKubernetesResource, ?, Resource<GenericKubernetesResource>>
      all(String kind) {
    return client
        .genericKubernetesResources(
            new ResourceDefinitionContext.Builder()
                .withGroup(GROUP)
                .withVersion("v1")
                .withKind(kind)
                .withPlural(kind.toLowerCase(Locale.ROOT) + "s")
                .withNamespaced(!kind.equals(IssuerAsked.CLUSTER))
                .build())
        .inNamespace(cluster.namespace());
  }

  /** Whether the certificate says what this version of the object asks for, and no other is due. */
  static boolean isSettled(GenericKubernetesResource certificate) {
    return has(certificate, "Ready") && !has(certificate, "Issuing");
  }

  private static boolean has(GenericKubernetesResource object, String condition) {
    long generation = object.getMetadata().getGeneration();
    List<Map<String, Object>> conditions = object.get("status", "conditions");
    return Stream.ofNullable(conditions)
        .flatMap(List::stream)
        .filter(one -> condition.equals(one.get("type")) && "True".equals(one.get("status")))
        .map(one -> one.get("observedGeneration"))
        .anyMatch(seen -> seen instanceof Number number && number.longValue() == generation);
  }
}
