package dev.requorum.e2e.world;

import com.google.common.base.Suppliers;
import com.google.common.collect.Lists;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What the containers of a pod share: a host on the network, and volumes. Launches them there. */
final class PodSandbox {
  final PodVolumes volumes;
  private final Pod pod;
  private final Network network;
  private final ContainerEnvironment environment;

  /** Lazy, so that the thread of the pod waits for it, and not that of the node. */
  private final Supplier<Network.Host> host;

  PodSandbox(WorldNode node, Pod pod) {
    this.pod = pod;
    network = node.world.network;
    volumes = new PodVolumes(node, pod);
    environment = new ContainerEnvironment(node, pod);
    host = Suppliers.memoize(() -> network.add(PodWorker.partyOf(pod), Party.node(node.name)));
  }

  Network.Host host() {
    return host.get();
  }

  WorldProcess launch(Container container) {
    if (pod.getSpec().getContainers().size() > 1) {
      throw new CannotStartException("the local world runs only pods with one container");
    }
    Map<String, String> variables = environment.of(container, host().address());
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
    Path logs = Layout.LOGS.resolve(PodWorker.partyOf(pod).name().replace('/', '_'));
    return new WorldProcess(
        host().command(command), variables, logs.resolve(container.getName() + ".log"));
  }

  /** Its processes must have ended. */
  void close() {
    network.remove(host());
    volumes.removeEphemeral();
  }
}
