package dev.requorum.e2e.move;

import com.google.common.collect.Lists;
import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.world.Command;
import dev.requorum.fabric8.controlplane.Binaries;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** An etcd of three members, {@code old-0} to {@code old-2}, that is to move into a cluster. */
public interface OldEtcd {
  String VERSION = "3.5.36";

  /** A client URL for the manifest. */
  String endpoint();

  /** The addresses with ports to which clients connect now. */
  List<String> addresses();

  /** The variables with which etcdctl logs in. */
  Map<String, String> login();

  /** Does what the operator asks of the owner in this message, and has no command for. */
  default void follow(String message) {}

  default String scheme() {
    return URI.create(endpoint()).getScheme();
  }

  /** Runs etcdctl as a client would, with these arguments of a shell. */
  default String etcdctl(String arguments) {
    List<String> command = Lists.newArrayList("env");
    login().forEach((name, value) -> command.add(name + "=" + value));
    command.addAll(
        List.of(
            "sh",
            "-c",
            "%s --insecure-skip-tls-verify --endpoints=%s://%s %s"
                .formatted(Binaries.path("etcdctl"), scheme(), addresses().get(0), arguments)));
    return Command.run(command);
  }

  /**
   * Where a Service leads. The local world has no ClusterIPs, so there these are its ready pods.
   */
  static List<String> behind(KubernetesClient client, String service) {
    Stream<String> hosts =
        Site.isCluster()
            ? Stream.of(client.services().withName(service).require().getSpec().getClusterIP())
            : client
                .resources(EndpointSlice.class)
                .withLabel("kubernetes.io/service-name", service)
                .list()
                .getItems()
                .stream()
                .flatMap(slice -> Stream.ofNullable(slice.getEndpoints()).flatMap(List::stream))
                .filter(one -> one.getConditions().getReady())
                .map(one -> one.getAddresses().get(0));
    return hosts.map(host -> host + ":2379").toList();
  }
}
