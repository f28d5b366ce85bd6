package dev.requorum.resources.move;

import dev.requorum.fabric8.objects.ApiFailure;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.fabric8.objects.Owners;
import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.move.SourceObjects;
import dev.requorum.resources.api.EtcdCluster;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the StatefulSet, the pods and the Services of a source. */
record SourceReader(ApiServer api) implements SourceObjects {
  private static final Set<IntOrString> CLIENT_PORT =
      Set.of(new IntOrString("client"), new IntOrString(2379));

  @Override
  public Fact<Optional<OldSet>> statefulSet(ClusterRef ref) {
    try {
      return Fact.known(
          api.find(StatefulSet.class, ref.namespace(), ref.name())
              .map(
                  set ->
                      new OldSet(
                          ref, StatefulSets.window(set), pods(set), traits(set), servicesOf(set))));
    } catch (PortFailure e) {
      return ApiFailure.forbidden(e).isPresent()
          ? Fact.known(Optional.empty())
          : Fact.unknown(e.getMessage());
    }
  }

  @Override
  public Fact<Map<String, Map<String, String>>> selectors(String namespace) {
    return ApiServer.fact(
        () ->
            services(namespace)
                .collect(Collectors.toMap(SourceReader::name, one -> one.getSpec().getSelector())));
  }

  private Set<String> pods(StatefulSet set) {
    var pods =
        api.client()
            .pods()
            .inNamespace(set.getMetadata().getNamespace())
            .withLabelSelector(set.getSpec().getSelector());
    return api.call("list the pods of " + Owners.describe(set), pods::list).getItems().stream()
        .map(SourceReader::name)
        .collect(Collectors.toSet());
  }

  private Set<Trait> traits(StatefulSet set) {
    return Stream.of(Trait.values()).filter(trait -> has(set, trait)).collect(Collectors.toSet());
  }

  private boolean has(StatefulSet set, Trait trait) {
    EtcdContainer etcd = EtcdContainer.of(set);
    Optional<OwnerReference> cluster =
        Owners.controller(set)
            .filter(owner -> owner.getApiVersion().startsWith(EtcdCluster.GROUP + "/"));
    return switch (trait) {
      case HELM -> "Helm".equals(set.getMetadata().getLabels().get("app.kubernetes.io/managed-by"));
      case BITNAMI ->
          etcd.container().getEnv().stream().anyMatch(one -> one.getName().equals("BITNAMI_DEBUG"));
      case STOP_HOOK ->
          Optional.ofNullable(etcd.container().getLifecycle())
              .map(hooks -> hooks.getPreStop())
              .isPresent();
      case DISASTER_RECOVERY -> etcd.option("disaster-recovery").matches("(?i)yes|true|1");
      case DELETES_CLAIMS ->
          Optional.ofNullable(set.getSpec().getPersistentVolumeClaimRetentionPolicy())
              .filter(policy -> "Delete".equals(policy.getWhenScaled()))
              .isPresent();
      case ETCD_CLUSTER -> cluster.isPresent();
      case OPERATED ->
          cluster
              .flatMap(
                  owner ->
                      api.find(
                          EtcdCluster.class, set.getMetadata().getNamespace(), owner.getName()))
              .filter(owner -> !owner.paused())
              .isPresent();
    };
  }

  /**
   * The Service that names the pods must keep its selector, and a controller would set one back.
   */
  private Set<String> servicesOf(StatefulSet set) {
    var labels = set.getSpec().getTemplate().getMetadata().getLabels().entrySet();
    return services(set.getMetadata().getNamespace())
        .filter(
            one ->
                !name(one).equals(set.getSpec().getServiceName())
                    && Owners.controller(one).isEmpty())
        .filter(
            one ->
                !one.getSpec().getSelector().isEmpty()
                    && labels.containsAll(one.getSpec().getSelector().entrySet()))
        .filter(
            one ->
                one.getSpec().getPorts().stream()
                    .anyMatch(port -> CLIENT_PORT.contains(port.getTargetPort())))
        .map(SourceReader::name)
        .collect(Collectors.toSet());
  }

  private Stream<Service> services(String namespace) {
    return api
        .call(
            "list the Services of " + namespace,
            api.client().services().inNamespace(namespace)::list)
        .getItems()
        .stream();
  }

  private static String name(HasMetadata object) {
    return object.getMetadata().getName();
  }
}
