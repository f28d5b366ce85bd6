package dev.requorum.core.engine;

import dev.requorum.core.Observation;
import dev.requorum.core.internal.Endpoints;
import dev.requorum.core.internal.move.Access;
import dev.requorum.core.internal.move.BothSides;
import dev.requorum.core.internal.move.MoveLook;
import dev.requorum.core.internal.move.OldAddresses;
import dev.requorum.core.internal.move.Survey;
import dev.requorum.core.internal.quorum.QuorumAssessor;
import dev.requorum.core.move.MoveGoal;
import dev.requorum.core.quorum.Assessment;
import dev.requorum.core.quorum.Voter;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.DataHash;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberAnswer;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberProbe;
import dev.requorum.ports.etcd.ProbeLimits;
import dev.requorum.ports.kubernetes.WorkloadView;
import dev.requorum.ports.move.MoveRecord;
import dev.requorum.ports.move.OldMember;
import dev.requorum.ports.move.SourceEtcd;
import dev.requorum.ports.move.SourceObjects;
import dev.requorum.ports.record.LastKnown;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks at the source of a move, at the hosts that are allowed. It changes nothing. */
record SourceObserver(MovePorts source, MoveGoal goal, ProbeLimits limits) {
  Survey survey() {
    Fact<List<OldMember>> listed = list(OldAddresses.given(goal));
    List<OldMember> members = listed.value().orElse(List.of());
    EtcdView view = probe(members);
    List<MemberEndpoint> up = answering(view);
    SourceEtcd etcd = source.etcd();
    return new Survey(
        goal,
        listed,
        view,
        each(up, one -> new Survey.Details(etcd.metrics(one), etcd.askAsPeer(one))),
        access(up, members),
        goal.members()
            .certificateUser()
            .map(user -> any(up, one -> etcd.isRoot(one, user)))
            .orElse(Fact.known(true)),
        any(up, etcd::servesV2Keys),
        statefulSet(members),
        source.objects().selectors(goal.ref().namespace()));
  }

  MoveLook look(Ports ports, MoveRecord move, LastKnown known) {
    Fact<Optional<SourceObjects.OldSet>> set = statefulSet(move.members());
    EtcdView old = probe(move.members());
    WorkloadView workload = ports.workload().observe(goal.ref());
    BothSides sides =
        new BothSides(
            ports.probe().probe(Endpoints.of(goal.ref(), workload), limits), old, move, known);
    Observation seen =
        new Observation(ports.clock().instant(), goal.cluster(), workload, sides.joined());
    Assessment assessment = QuorumAssessor.assess(seen, known);
    List<Member> members = assessment.members().orElse(List.of());
    return new MoveLook(
        goal,
        sides,
        seen,
        assessment,
        members.stream().anyMatch(one -> lacksAddress(one, move))
            ? list(Stream.concat(answering(old).stream(), OldAddresses.given(goal).stream())
                    .toList())
                .value()
                .orElse(List.of())
            : List.of(),
        members.stream().anyMatch(Member::learner)
            ? each(answering(old), source.etcd()::metrics)
            : Map.of(),
        members.isEmpty()
            && any(OldAddresses.endpoints(move.members(), goal), source.etcd()::askAsPeer)
                .isKnown(),
        set,
        move.plan().services().isEmpty()
            ? Fact.known(Map.of())
            : source.objects().selectors(goal.ref().namespace()));
  }

  /** Old and new members take different logins, so each is asked through its own probe. */
  Map<MemberId, DataHash> hashes(Ports ports, MoveLook look, long revision) {
    Map<MemberId, DataHash> hashes = new HashMap<>();
    for (Voter voter : look.assessment().up()) {
      MemberProbe probe = look.isOurs(voter.name()) ? ports.probe() : source.probe();
      look.seen()
          .etcd()
          .answer(voter.name())
          .flatMap(answer -> probe.hash(answer.endpoint(), revision).value())
          .ifPresent(hash -> hashes.put(voter.id(), hash));
    }
    return hashes;
  }

  /**
   * Where this old member may be asked for a change. The owner may control DNS, so access is
   * checked again, at the very address that gets the request.
   */
  Fact<MemberEndpoint> forChange(MemberEndpoint member) {
    return source
        .etcd()
        .pinned(member)
        .flatMap(
            pinned ->
                list(List.of(pinned))
                    .flatMap(
                        listed -> {
                          List<OldMember> old =
                              listed.stream()
                                  .filter(one -> goal.ref().ordinalOf(one.name()).isEmpty())
                                  .toList();
                          return access(List.of(pinned), old)
                              .refusal()
                              .map(Fact::<MemberEndpoint>unknown)
                              .orElse(Fact.known(pinned));
                        }));
  }

  private Access access(List<MemberEndpoint> asked, List<OldMember> members) {
    return new Access(
        goal.ref(),
        members,
        any(asked, source.etcd()::hasAuthentication),
        any(asked, one -> source.etcd().hasKey(one, Access.key(goal.ref()))));
  }

  private boolean lacksAddress(Member member, MoveRecord move) {
    return goal.ref().ordinalOf(member.podName()).isEmpty()
        && move.members().stream().noneMatch(one -> one.id().equals(member.id()));
  }

  private Fact<List<OldMember>> list(List<MemberEndpoint> endpoints) {
    return any(endpoints, source.etcd()::clientUrls).map(listed -> OldAddresses.of(listed, goal));
  }

  /**
   * Each call of a probe logs in by itself, and a busy member cannot check so many passwords in
   * time. So a member that refuses gets one patient call, whose login the next probe uses.
   */
  private EtcdView probe(List<OldMember> members) {
    List<MemberEndpoint> endpoints = OldAddresses.endpoints(members, goal);
    EtcdView view = source.probe().probe(endpoints, limits);
    List<MemberEndpoint> refusing =
        endpoints.stream().filter(one -> view.refusal(one.name()).isPresent()).toList();
    return each(refusing, source.etcd()::hasAuthentication).values().stream()
            .anyMatch(Fact::isKnown)
        ? source.probe().probe(endpoints, limits)
        : view;
  }

  private Fact<Optional<SourceObjects.OldSet>> statefulSet(List<OldMember> members) {
    return OldAddresses.statefulSet(members)
        .map(source.objects()::statefulSet)
        .orElse(Fact.known(Optional.empty()));
  }

  private static List<MemberEndpoint> answering(EtcdView view) {
    return view.answers().values().stream()
        .filter(one -> one.status().isKnown())
        .map(MemberAnswer::endpoint)
        .toList();
  }

  private static <T> Map<String, T> each(
      List<MemberEndpoint> members, Function<MemberEndpoint, T> question) {
    return members.stream().collect(Collectors.toMap(MemberEndpoint::name, question));
  }

  /** Asks one after the other until one answers. */
  private static <T> Fact<T> any(
      List<MemberEndpoint> members, Function<MemberEndpoint, Fact<T>> question) {
    Fact<T> answer = Fact.unknown("no member answers");
    for (int i = 0; i < members.size() && !answer.isKnown(); i++) {
      answer = question.apply(members.get(i));
    }
    return answer;
  }
}
