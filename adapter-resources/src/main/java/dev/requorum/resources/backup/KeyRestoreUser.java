package dev.requorum.resources.backup;

import com.google.common.collect.Maps;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.fabric8.objects.Owners;
import dev.requorum.ports.Fact;
import dev.requorum.ports.access.Permission;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.EtcdUser;
import dev.requorum.resources.api.EtcdUserSpec;
import dev.requorum.resources.objects.SecretText;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The EtcdUser with which the pod of a request logs in. It may use only the prefix that is written.
 * Methods throw {@link PortFailure} if a request fails.
 */
record KeyRestoreUser(ApiServer api, KeyRestoreStatus request, String name) {

  /** Creates the user if it is missing. Returns the files of its Secret, or why it is not ready. */
  Fact<Map<String, String>> login(EtcdCluster cluster) {
    String waiting = "waiting for EtcdUser " + name;
    EtcdUser user = find().orElse(null);
    if (user == null) {
      api.create("create EtcdUser " + name, wanted(cluster));
      return Fact.unknown(waiting);
    }
    Optional<Condition> ready =
        Optional.ofNullable(user.getStatus())
            .map(status -> status.conditions)
            .flatMap(all -> all.stream().filter(one -> one.getType().equals("Ready")).findAny());
    return ready
        .filter(one -> one.getStatus().equals("True"))
        .flatMap(any -> api.find(Secret.class, user.namespace(), user.secretName()))
        .map(
            secret ->
                Fact.<Map<String, String>>known(
                    Maps.toMap(
                        secret.getData().keySet(), key -> SecretText.of(secret, key).orElse(""))))
        .orElseGet(
            () -> Fact.unknown(waiting + ready.map(one -> ". " + one.getMessage()).orElse("")));
  }

  void remove() {
    find()
        .ifPresent(
            user -> api.call("delete EtcdUser " + name, api.client().resource(user)::delete));
  }

  private Optional<EtcdUser> find() {
    ObjectMeta owner = request.resource().getMetadata();
    return api.find(EtcdUser.class, owner.getNamespace(), name)
        .filter(user -> Owners.isControlledBy(owner.getUid(), user));
  }

  private EtcdUser wanted(EtcdCluster cluster) {
    var access = new EtcdUserSpec.Access();
    access.prefix = request.target();
    access.permission = Permission.Kind.READ_WRITE.word();
    var spec = new EtcdUserSpec();
    spec.clusterRef = new EtcdUserSpec.Cluster();
    spec.clusterRef.name = cluster.name();
    spec.access = List.of(access);
    if (cluster.getSpec().demandsCertificates()) {
      spec.login = EtcdUserSpec.CERTIFICATE;
    }
    EtcdUser user = new EtcdUser();
    user.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace(cluster.namespace())
            .withName(name)
            .withOwnerReferences(request.asOwner())
            .build());
    user.setSpec(spec);
    return user;
  }
}
