package dev.requorum.e2e.world;

import com.google.common.base.Suppliers;
import com.google.common.collect.Lists;
import dev.requorum.e2e.world.PodContainer.BackOff;
import dev.requorum.fabric8.controlplane.Await;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.authentication.TokenRequest;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A local world: a Kubernetes control plane, three nodes, and a network that can be cut anywhere. A
 * JVM can have one, if {@code e2e/world/bin/java} has started it. The world ends with the JVM.
 */
public final class World {
  private static final BackOff OF_KUBELET =
      new BackOff(Duration.ofSeconds(10), Duration.ofMinutes(5));
  private static final Supplier<World> SHARED =
      Suppliers.memoize(() -> start(new BackOff(Duration.ofSeconds(1), Duration.ofSeconds(4))));

  final Network network = new Network();
  final Set<Party> held = ConcurrentHashMap.newKeySet();
  final Set<Party> slowToRestart = ConcurrentHashMap.newKeySet();
  final OwnClasses classes = new OwnClasses();
  private final BackOff backOff;
  final WorldApi api;
  final Disks disks;
  private final List<WorldNode> nodes;
  private final Map<String, WorldProcess> processes = new HashMap<>();

  private World(BackOff backOff) throws IOException {
    this.backOff = backOff;
    api = new WorldApi(network.add(Party.apiServer()));
    disks = new Disks(api);
    nodes = Stream.of("node-1", "node-2", "node-3").map(name -> new WorldNode(this, name)).toList();
    new ClusterNames().follow(api.client);
    var claims = api.client.persistentVolumeClaims().inAnyNamespace().inform();
    new Loop()
        .start(
            "resizer",
            Duration.ofSeconds(1),
            () -> claims.getStore().list().forEach(disks::expand));
    Loop scheduling = new Loop().wakeOnChanges(api.pods);
    scheduling.start("scheduler", Duration.ofMillis(200), new Scheduler(api, disks)::placeAll);
    Await.until(
        "the controllers let all nodes take pods",
        Duration.ofMinutes(2),
        () ->
            api.nodes.getStore().list().stream().filter(Scheduler::takesPods).count()
                == nodes.size(),
        () -> Layout.read(Layout.LOGS.resolve("kube-controller-manager.log")));
  }

  /** The world of tests and hunts, which restarts containers after 1 to 4 s. */
  public static World shared() {
    return SHARED.get();
  }

  /** Starts a world that restarts containers as late as a kubelet does. */
  public static World start() {
    return start(OF_KUBELET);
  }

  private static World start(BackOff backOff) {
    if (System.getenv("REQUORUM_WORLD") == null || !Files.isDirectory(Layout.ROOT)) {
      throw new WorldException("start this JVM with e2e/world/bin/java instead of java");
    }
    return Unchecked.call(() -> new World(backOff));
  }

  /** A client with all rights, which is never cut off. */
  public KubernetesClient client() {
    return api.client;
  }

  /** Writes a kubeconfig of that ServiceAccount, which is valid for a day. */
  public Path kubeconfigFor(String namespace, String serviceAccount) {
    TokenRequest request =
        new TokenRequestBuilder().withNewSpec().withExpirationSeconds(86_400L).endSpec().build();
    var account = api.client.serviceAccounts().inNamespace(namespace).withName(serviceAccount);
    return api.server.kubeconfig(namespace, account.tokenRequest(request).getStatus().getToken());
  }

  /** The address of this JVM, which is never cut off. */
  public String address() {
    return Network.ROUTER;
  }

  public String addressOf(String process) {
    return network.hostsOf(Party.process(process)).get(0).address();
  }

  public WorldNode node(String name) {
    return nodes.stream().filter(node -> node.name.equals(name)).findFirst().orElseThrow();
  }

  public WorldPod pod(String namespace, String name) {
    return new WorldPod(this, Party.pod(namespace, name));
  }

  BackOff backOffOf(Party pod) {
    return slowToRestart.contains(pod) ? OF_KUBELET : backOff;
  }

  /** Whether this pod would read the disk of a member that is held down. */
  boolean readsHeldDisk(Pod pod) {
    String member = pod.getMetadata().getName().replaceFirst("-disk-[0-9a-f]+$", "");
    return !member.equals(pod.getMetadata().getName())
        && held.contains(Party.pod(pod.getMetadata().getNamespace(), member));
  }

  /** There can be several, if a node has not heard that its pod was deleted. */
  Stream<PodWorker> workersOf(Party pod) {
    return nodes.stream().flatMap(WorldNode::livePods).filter(worker -> worker.party.equals(pod));
  }

  public Path volumeDirectory(String namespace, String claim) {
    return disks
        .directory(namespace, claim)
        .orElseThrow(() -> new WorldException("claim " + claim + " is not bound"));
  }

  /** Drops all packets between the two, without an answer. */
  public void cut(Party one, Party other) {
    network.cut(Network.Cut.between(one, other));
  }

  public void heal(Party one, Party other) {
    network.heal(Network.Cut.between(one, other));
  }

  /** Drops the packets of one direction. Returns what heals that. */
  public Runnable cutOneWay(Party from, Party to) {
    Set<Network.Cut> cut = Set.of(new Network.Cut(from, to, false));
    network.cut(cut);
    return () -> network.heal(cut);
  }

  /** Starts a process on its own host, which keeps its address from one run to the next. */
  public synchronized WorldProcess startProcess(
      String name, List<String> command, Map<String, String> environment) {
    WorldProcess earlier = processes.get(name);
    if (earlier != null && earlier.isAlive()) {
      throw new WorldException("process " + name + " still runs");
    }
    Party party = Party.process(name);
    Network.Host host = earlier == null ? network.add(party) : network.hostsOf(party).get(0);
    var started =
        new WorldProcess(host.command(command), environment, Layout.LOGS.resolve(name + ".log"));
    processes.put(name, started);
    return started;
  }

  /** Starts Java with these arguments. It leaves no files outside of the world. */
  public WorldProcess startJava(
      String name, List<String> arguments, Map<String, String> environment) {
    List<String> command = Lists.newArrayList(OwnClasses.JAVA);
    command.add("-XX:-UsePerfData");
    command.add("-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"));
    command.addAll(arguments);
    return startProcess(name, command, environment);
  }

  /** Starts a class of this JVM's class path, such as an operator. */
  public WorldProcess startMain(String name, String mainClass, Map<String, String> environment) {
    return startJava(name, classes.nextStart(mainClass), environment);
  }

  /** Gives later JVMs the classes that the first operator has loaded so far, as an archive. */
  public void archiveClasses() {
    classes.archive();
  }
}
