package dev.requorum.e2e.world;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Stands in for cluster DNS: writes the published addresses of EndpointSlices to /etc/hosts. Lines
 * keep their place and length, and are never removed, so that no process reads half of the file.
 */
final class ClusterNames {
  private static final String SERVICE = "kubernetes.io/service-name";

  private final Map<String, String> addresses = new LinkedHashMap<>();

  void follow(KubernetesClient client) {
    var slices = client.resources(EndpointSlice.class).inAnyNamespace().withLabel(SERVICE).inform();
    Loop loop = new Loop().wakeOnChanges(slices);
    loop.start("DNS", Duration.ofMinutes(1), () -> slices.getStore().list().forEach(this::publish));
  }

  private void publish(EndpointSlice slice) {
    ObjectMeta meta = slice.getMetadata();
    String domain =
        ".%s.%s.svc.cluster.local".formatted(meta.getLabels().get(SERVICE), meta.getNamespace());
    Stream.ofNullable(slice.getEndpoints())
        .flatMap(List::stream)
        .filter(endpoint -> endpoint.getHostname() != null && endpoint.getConditions().getReady())
        .forEach(endpoint -> put(endpoint.getHostname() + domain, endpoint.getAddresses().get(0)));
  }

  private void put(String name, String address) {
    if (!address.equals(addresses.put(name, address))) {
      StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
      addresses.forEach((host, at) -> hosts.append("%-15s %s\n".formatted(at, host)));
      Unchecked.call(() -> Files.writeString(Layout.HOSTS, hosts, StandardOpenOption.WRITE));
    }
  }
}
