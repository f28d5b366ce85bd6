package dev.requorum.core.sim;

import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.ClusterUnderTest;
import dev.requorum.ports.etcd.Defragmenter;
import dev.requorum.ports.etcd.DefragmenterContract;
import dev.requorum.ports.etcd.DowngradeContract;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberProbe;
import dev.requorum.ports.etcd.MemberProbeContract;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.ports.etcd.MembershipContract;
import dev.requorum.ports.etcd.SourceEtcdContract;
import dev.requorum.ports.kubernetes.InitialCluster;
import dev.requorum.ports.move.SourceEtcd;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;

@DisplayName("The simulated etcd keeps the contracts of the ports")
class EtcdPortsTest {

  @Nested
  class Probe extends MemberProbeContract {
    @Override
    protected ClusterUnderTest healthy(int voters) {
      return new Cluster(voters);
    }
  }

  @Nested
  class Source extends SourceEtcdContract {
    @Override
    protected ClusterUnderTest healthy(int voters) {
      return new Cluster(voters);
    }

    @Override
    protected SourceEtcd source(ClusterUnderTest of) {
      return new SourceAnswers(((Cluster) of).world);
    }
  }

  @Nested
  class Changes extends MembershipContract {
    @Override
    protected ClusterUnderTest healthy(int voters) {
      return new Cluster(voters);
    }
  }

  @Nested
  class Downgrade extends DowngradeContract {
    @Override
    protected ClusterUnderTest healthy(int voters) {
      return new Cluster(voters);
    }
  }

  @Nested
  class Defragmentation extends DefragmenterContract {
    @Override
    protected ClusterUnderTest healthy(int voters) {
      return new Cluster(voters);
    }
  }

  /** Processes without Kubernetes around them; a second passes with each look at them. */
  private static final class Cluster implements ClusterUnderTest {

    private final World world = new World(Setup.quiet(1, Volume.Kind.LOCAL), 1, new Report(false));
    private final EtcdPorts asked = new EtcdPorts(world, world.operator(0));

    Cluster(int voters) {
      world.readsDisks = true;
      Map<String, URI> all = new TreeMap<>();
      IntStream.range(0, voters).forEach(number -> all.put("m" + number, peerUrl("m" + number)));
      all.keySet().forEach(name -> start(name, InitialCluster.State.NEW, all));
      world.raft.second();
    }

    private Pod pod(String name) {
      int number = Integer.parseInt(name.substring(1));
      return new Pod(
          name,
          number,
          "pod-" + number,
          world.kube.ensureClaim(name, world.timeOnMachines()),
          Pod.Template.FIRST);
    }

    private void start(String name, InitialCluster.State state, Map<String, URI> told) {
      Machine machine = world.machine(pod(name).ordinal);
      machine.told = Optional.of(new InitialCluster(state, told));
      world.etcd.start(pod(name), machine);
      world.raft.second();
    }

    @Override
    public void start(String name) {
      Map<String, URI> ticket = new TreeMap<>(Map.of(name, peerUrl(name)));
      world.leaders().stream()
          .flatMap(leader -> leader.data.members.stream())
          .forEach(member -> ticket.putIfAbsent(member.podName(), member.peerUrls().get(0)));
      start(name, InitialCluster.State.EXISTING, ticket);
    }

    @Override
    public void kill(String name) {
      world.member(name).kill();
    }

    @Override
    public void hang(String name) {
      world.member(name).process().orElseThrow().hangs = true;
    }

    @Override
    public void put(String key, String value) {
      world.write();
    }

    @Override
    public void raise(Alarm alarm) {
      world.etcd.alarms.add(alarm);
    }

    @Override
    public void fragment() {
      world.running().forEach(one -> one.data.freeBytes = 1 << 20);
    }

    @Override
    public Defragmenter defragmenter() {
      return member -> {
        Defragmenter.Run run = asked.defragment(member);
        return () -> {
          world.running().forEach(Etcd::second);
          return run.outcome();
        };
      };
    }

    @Override
    public void authenticate() {
      world.etcd.denies = true;
    }

    @Override
    public MemberProbe probe() {
      Interceptor later =
          call -> {
            world.raft.second();
            world.versions.second();
            return call.proceed();
          };
      return later.wrap(MemberProbe.class, asked);
    }

    @Override
    public Membership membership() {
      world.raft.second();
      return asked;
    }

    @Override
    public MemberEndpoint endpoint(String name) {
      return new MemberEndpoint(name, URI.create("http://" + pod(name).ip + ":2379"));
    }

    @Override
    public URI peerUrl(String name) {
      return URI.create("http://" + name + ":2380");
    }

    @Override
    public void close() {}
  }
}
