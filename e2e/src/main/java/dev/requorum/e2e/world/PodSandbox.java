package dev.requorum.e2e.world;

import com.google.common.base.Suppliers;
import com.google.common.collect.Lists;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What the containers of a pod share: a host on the network, and volumes. Launches them there. */
final class PodSandbox {
  final PodVolumes volumes;
  private final Pod pod;
  private final WorldNode node;
  private final Map<String, Map<String, String>> lastRead = new HashMap<>();

  /** Lazy, so that the thread of the pod waits for it, and not that of the node. */
  private final Supplier<Network.Host> host;

  PodSandbox(WorldNode node, Pod pod) {
    this.pod = pod;
    this.node = node;
    volumes = new PodVolumes(node.world, pod);
    host = Suppliers.memoize(() -> node.world.network.add(Party.of(pod), Party.node(node.name)));
  }

  Network.Host host() {
    return host.get();
  }

  WorldProcess launch(Container container) {
    if (pod.getSpec().getContainers().size() > 1) {
      throw new CannotStartException("the local world runs only pods with one container");
    }
    Map<String, String> variables = environment(container);
    Map<String, Path> mounts = volumes.mounts(container, variables);
    Image image = Image.pull(container.getImage());
    String script = System.getenv("REQUORUM_WORLD") + "/container.sh";
    List<String> command = Lists.newArrayList("unshare", "-m", "sh", script, System.getenv("PATH"));
    for (Map<String, Path> files : List.of(image.files(), mounts)) {
      files.forEach((target, source) -> command.addAll(List.of(source.toString(), target)));
      command.add("--");
    }
    List<String> program =
        container.getCommand().isEmpty() ? image.entrypoint() : container.getCommand();
    Stream.concat(program.stream(), container.getArgs().stream())
        .forEach(word -> command.add(ContainerEnvironment.expand(word, variables)));
    Path logs = Layout.LOGS.resolve(Party.of(pod).name().replace('/', '_'));
    return new WorldProcess(
        host().command(command), variables, logs.resolve(container.getName() + ".log"));
  }

  /** Reads ConfigMaps and Secrets for each start. A node that is cut off uses what it read last. */
  private Map<String, String> environment(Container container) {
    if (node.isConnected()) {
      var environment =
          new ContainerEnvironment(node.world.api, pod.getMetadata(), host().address());
      lastRead.put(container.getName(), environment.read(container));
    }
    return Optional.ofNullable(lastRead.get(container.getName()))
        .orElseThrow(() -> new CannotStartException("the API server does not answer"));
  }

  /** Its processes must have ended. */
  void close() {
    node.world.network.remove(host());
    volumes.removeEphemeral();
  }
}
