package dev.requorum.core.sim;

import static dev.requorum.ports.Outcome.done;
import static dev.requorum.ports.Outcome.refused;

import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.DataHash;
import dev.requorum.ports.etcd.Defragmenter;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberAnswer;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberProbe;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.ports.etcd.ProbeLimits;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** etcd as it answers an operator at one place in the network. */
record EtcdPorts(World world, OperatorProcess operator)
    implements MemberProbe, Membership, Defragmenter {

  private static final String TIMEOUT = "etcdserver: request timed out";
  private static final long BYTES_IN_USE = 4096;
  private static final int DEFRAGMENTATION_SECONDS = 6;
  private static final Outcome NOT_FOUND = refused("etcdserver: member not found");
  private static final Outcome UNHEALTHY = refused("etcdserver: unhealthy cluster");

  @Override
  public EtcdView probe(List<MemberEndpoint> endpoints, ProbeLimits limits) {
    world.knowable.asksMembers();
    if (endpoints.isEmpty()) {
      return EtcdView.nothingAsked();
    }
    operator.learnersBehind = world.checks.learners.learnersBehind();
    operator.learners = world.learners();
    operator.sawOtherCluster = answering(endpoints).anyMatch(one -> one.data.foreign);
    Map<String, MemberAnswer> answers = new TreeMap<>();
    endpoints.forEach(endpoint -> answers.put(endpoint.name(), answer(endpoint)));
    Fact<List<Member>> list =
        leaderOf(answering(endpoints).filter(one -> one.data.isVoter()))
            .map(EtcdPorts::memberList)
            .orElse(Fact.unknown("no member confirms the membership"));
    return new EtcdView(answers, world.etcd.memberList.orElse(list));
  }

  private MemberAnswer answer(MemberEndpoint endpoint) {
    Optional<Etcd> listening = listening(endpoint);
    boolean expired = listening.filter(this::refusesHandshake).isPresent();
    if (listening.isPresent() && listening.get().answersClients() && !expired) {
      if (world.etcd.locksOut(listening.get())) {
        String refusal = endpoint.name() + ": etcdserver: user name is empty";
        return new MemberAnswer(endpoint, Fact.unknown(refusal), Fact.unknown(refusal));
      }
      Etcd one = listening.get();
      Fact<List<Member>> list =
          one.data.isVoter()
              ? memberList(one)
              : Fact.unknown("etcdserver: rpc not supported for learner");
      return new MemberAnswer(endpoint, Fact.known(status(one)), list);
    }
    String silence = endpoint.name() + " at " + endpoint.clientUrl() + ": no answer";
    // Until it has seen a leader, a member answers only at its port for peers.
    Optional<ClusterId> peers = expired ? Optional.empty() : listening.map(one -> one.data.cluster);
    Optional<String> tls = expired ? Optional.of("its certificate has expired") : Optional.empty();
    return new MemberAnswer(endpoint, Fact.unknown(silence), Fact.unknown(silence), peers, tls);
  }

  private static Fact<List<Member>> memberList(Etcd one) {
    return Fact.known(one.data.members.stream().sorted().toList());
  }

  private MemberStatus status(Etcd process) {
    DataDir data = process.data;
    List<String> errors = new ArrayList<>();
    if (process.leader.isEmpty()) {
      errors.add("etcdserver: no leader");
    }
    world.etcd.alarms.forEach(alarm -> errors.add(alarm.toString()));
    return new MemberStatus(
            data.id,
            data.cluster,
            process.leader,
            data.term,
            data.raftIndex(),
            data.raftIndex(),
            data.revision,
            !data.isVoter(),
            world.etcd.reportedRelease.orElseGet(() -> ClusterVersions.release(process.minor())),
            BYTES_IN_USE + data.freeBytes,
            errors,
            BYTES_IN_USE,
            Fact.known(hash(data)))
        .withDowngrade(ClusterVersions.status(process));
  }

  private static DataHash hash(DataDir data) {
    return new DataHash(-1, 0, data.corrupt ? data.id.bits() : 0);
  }

  @Override
  public Optional<Map<MemberId, DataHash>> hashes(List<MemberEndpoint> members) {
    return world.readsDisks
        ? Optional.of(
            answering(members).collect(Collectors.toMap(one -> one.data.id, one -> hash(one.data))))
        : Optional.empty();
  }

  @Override
  public Fact<DataHash> hash(MemberEndpoint member, long revision) {
    return answering(List.of(member))
        .findAny()
        .map(one -> Fact.known(hash(one.data)))
        .orElse(Fact.unknown("no answer"));
  }

  @Override
  public Outcome addLearner(List<MemberEndpoint> endpoints, URI peerUrl) {
    world.report.count("learners added");
    Etcd leader = leader(endpoints, "add a learner at " + peerUrl);
    if (leader.data.peerUrls().contains(peerUrl)) {
      return done();
    }
    if (votersUp(leader) < leader.data.voters()) {
      return UNHEALTHY;
    }
    if (leader.data.members.stream().anyMatch(Member::learner)) {
      return refused("etcdserver: too many learner members in cluster");
    }
    List<Member> list = new ArrayList<>(leader.data.members);
    list.add(new Member(world.etcd.nextId(), "", List.of(peerUrl), true));
    return change(leader, list);
  }

  @Override
  public Outcome promote(List<MemberEndpoint> endpoints, MemberId id) {
    world.checks.learners.promotes(id, operator);
    Etcd leader = leader(endpoints, "promote learner " + id);
    DataDir led = leader.data;
    if (led.listed(id).isEmpty()) {
      return NOT_FOUND;
    }
    if (led.votes(id)) {
      return done();
    }
    return reached(leader, id).anyMatch(one -> one.data.log.size() >= 0.9 * led.log.size())
        ? change(leader, led.edited(id, was -> new Member(id, was.name(), was.peerUrls(), false)))
        : refused("etcdserver: can only promote a learner member which is in sync with leader");
  }

  @Override
  public Outcome remove(List<MemberEndpoint> endpoints, MemberId id) {
    world.checks.soundMembers.removes(id, operator);
    Etcd leader = leader(endpoints, "remove member " + id);
    DataDir led = leader.data;
    if (led.listed(id).isEmpty()) {
      return done();
    }
    boolean liveVoter = led.votes(id) && reached(leader, id).findAny().isPresent();
    return liveVoter && 2 * (votersUp(leader) - 1) <= led.voters() - 1
        ? UNHEALTHY
        : change(leader, led.members.stream().filter(one -> !one.id().equals(id)).toList());
  }

  @Override
  public Outcome updatePeerUrl(List<MemberEndpoint> endpoints, MemberId id, URI peerUrl) {
    world.report.count("peer URLs updated");
    Etcd leader = leader(endpoints, "update member " + id);
    if (leader.data.listed(id).isEmpty()) {
      return NOT_FOUND;
    }
    List<Member> list =
        leader.data.edited(id, was -> new Member(id, was.name(), List.of(peerUrl), was.learner()));
    return list.equals(leader.data.members) ? done() : change(leader, list);
  }

  @Override
  public Fact<Optional<String>> denial(MemberEndpoint member) {
    Optional<String> why =
        world.etcd.denies ? Optional.of("etcdserver: user name is empty") : Optional.empty();
    return answer(member).status().isKnown() ? Fact.known(why) : Fact.unknown("no answer");
  }

  @Override
  public Outcome clearAlarm(List<MemberEndpoint> endpoints, Alarm alarm) {
    leader(endpoints, "take back " + alarm);
    world.etcd.alarms.remove(alarm);
    return done();
  }

  @Override
  public Outcome moveLeader(MemberEndpoint endpoint, MemberId successor) {
    world.report.count("leaders moved");
    String what = "move the leadership to " + successor;
    Etcd leader = leader(List.of(endpoint), what);
    if (leader.data.id.equals(successor)) {
      return done();
    }
    if (listening(endpoint).orElseThrow() != leader) {
      return refused("etcdserver: not leader");
    }
    if (!leader.data.votes(successor)) {
      return refused("etcdserver: bad leader transferee");
    }
    if (!world.raft.moveLeader(leader, successor)) {
      throw new PortFailure(what, TIMEOUT + ", leader transfer took too long");
    }
    return done();
  }

  @Override
  public Outcome enableDowngrade(List<MemberEndpoint> endpoints, String version) {
    return world.versions.enable(leader(endpoints, "enable the downgrade"), version);
  }

  @Override
  public Outcome cancelDowngrade(List<MemberEndpoint> endpoints) {
    return world.versions.setDowngrading(leader(endpoints, "cancel the downgrade"), false);
  }

  @Override
  public Run defragment(MemberEndpoint endpoint) {
    Etcd member = listening(endpoint).orElse(null);
    if (member == null) {
      return () -> Optional.of(refused("no answer"));
    }
    world.checks.upkeep.defragments(member);
    member.defragmenting = DEFRAGMENTATION_SECONDS;
    return () -> {
      if (member.defragmenting == 0) {
        return Optional.of(done());
      }
      return listening(endpoint).equals(Optional.of(member))
          ? Optional.empty()
          : Optional.of(refused("the connection broke"));
    };
  }

  private Outcome change(Etcd leader, List<Member> list) {
    if (!leader.data.changesMembership()) {
      leader.data.propose(list);
      if (world.raft.commits(leader)) {
        return done();
      }
    }
    throw new PortFailure("change the membership", TIMEOUT);
  }

  private long votersUp(Etcd leader) {
    return world.raft.votersReachedBy(leader).size();
  }

  private Stream<Etcd> reached(Etcd from, MemberId id) {
    return world.running(id).filter(one -> world.raft.talk(one, from));
  }

  private Optional<Etcd> listening(MemberEndpoint endpoint) {
    return world.etcd.running.stream()
        .filter(one -> one.pod.ip.equals(endpoint.clientUrl().getHost()))
        .findFirst()
        .filter(one -> !one.hangs && world.net.talk(operator.place, one.machine.place));
  }

  private Stream<Etcd> answering(List<MemberEndpoint> endpoints) {
    return endpoints.stream()
        .flatMap(endpoint -> listening(endpoint).stream())
        .filter(one -> one.answersClients() && !refusesHandshake(one) && !world.etcd.locksOut(one));
  }

  private boolean refusesHandshake(Etcd member) {
    return world.etcd.expired || !world.certificates.acceptsOperator(member);
  }

  private Etcd leader(List<MemberEndpoint> endpoints, String what) {
    world.checks.soundMembers.asks(answering(endpoints), operator, what);
    return leaderOf(answering(endpoints)).orElseThrow(() -> new PortFailure(what, TIMEOUT));
  }

  /** Each member passes a request on to the leader that it knows. */
  private Optional<Etcd> leaderOf(Stream<Etcd> asked) {
    return asked
        .filter(one -> one.leader.isPresent())
        .flatMap(one -> reached(one, one.leader.get()))
        .filter(world.raft::isConfirmed)
        .findFirst();
  }
}
