package dev.requorum.e2e.world;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Stands in for cluster DNS: writes the published addresses of EndpointSlices to /etc/hosts. Lines
 * are written in place and never removed, so that no process reads half of the file.
 */
final class ClusterNames {
  private static final String SERVICE = "kubernetes.io/service-name";

  private final Map<String, String> addresses = new HashMap<>();
  private final Map<String, Long> offsets = new HashMap<>();

  void follow(KubernetesClient client, Loop loop) {
    var slices = client.resources(EndpointSlice.class).inAnyNamespace().withLabel(SERVICE).inform();
    loop.wakeOnChanges(slices);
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
    if (address.equals(addresses.put(name, address))) {
      return;
    }
    try (var hosts = new RandomAccessFile(Layout.ROOT.resolve("hosts").toFile(), "rw")) {
      offsets.putIfAbsent(name, hosts.length());
      hosts.seek(offsets.get(name));
      hosts.writeBytes("%-15s %s\n".formatted(address, name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
