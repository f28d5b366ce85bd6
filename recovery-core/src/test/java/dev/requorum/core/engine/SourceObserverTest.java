package dev.requorum.core.engine;

import static dev.requorum.ports.Copy.with;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.requorum.core.internal.move.MoveLook;
import dev.requorum.core.internal.move.Survey;
import dev.requorum.core.model.Look;
import dev.requorum.core.model.Operator;
import dev.requorum.core.model.Table;
import dev.requorum.core.move.AllowedHosts;
import dev.requorum.core.move.MoveGoal;
import dev.requorum.core.release.EtcdRelease;
import dev.requorum.core.sim.Interceptor;
import dev.requorum.core.sim.Sandbox;
import dev.requorum.ports.ClusterGoal;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.EtcdView;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberProbe;
import dev.requorum.ports.etcd.Membership;
import dev.requorum.ports.move.MoveRecord;
import dev.requorum.ports.move.MoveRecords;
import dev.requorum.ports.move.OldMember;
import dev.requorum.ports.move.SourceEtcd;
import dev.requorum.ports.move.SourceObjects;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The source is the cluster of a {@link Look}. Its members move to a cluster named next. */
@DisplayName("A look at the source of a move")
class SourceObserverTest {
  private static final Map<String, Map<String, String>> SERVICES =
      Map.of("demo", Map.of("app", "demo"));
  private static final List<Member> OLD =
      Look.of("3 voters").seen().etcd().linearizableMembers().value().orElseThrow();

  private final List<Member> joined = new ArrayList<>();
  private Look source = Look.of("3 voters");
  private Optional<Look> afterLogin = Optional.empty();
  private ClusterRef target = new ClusterRef(Look.CLUSTER.namespace(), "next");
  private int probes;

  @Table(
      """
      3 voters   | demo-0 demo-1 demo-2
      0 2 silent | demo-1
      """)
  @DisplayName("takes the members from any endpoint, and asks those that answer for details:")
  void survey(Look given, String answering) {
    source = given;

    Survey survey = observer().survey();

    assertThat(survey.listed()).isEqualTo(Fact.known(recorded(3)));
    assertThat(survey.details()).containsOnlyKeys(answering.split(" ", -1));
    assertThat(probes).isOne();
  }

  @Test
  @DisplayName("does not know the members if no endpoint answers")
  void silent() {
    source.but("0 1 2 silent");

    assertThat(observer().survey().listed().isKnown()).isFalse();
  }

  @Test
  @DisplayName("asks a member again that was too busy to check the password")
  void busy() {
    source.but("1 refuses");
    afterLogin = Optional.of(Look.of("3 voters"));

    assertThat(observer().survey().etcd().status("demo-1")).isPresent();
  }

  @Test
  @DisplayName("does not ask again if the password is wrong")
  void wrongPassword() {
    source.but("1 refuses");

    assertThat(observer().survey().etcd().refusal("demo-1")).isPresent();
    assertThat(probes).isOne();
  }

  @Test
  @DisplayName("asks for addresses only if the record lacks an old member")
  void addresses() {
    join(false);

    assertThat(look(3, Map.of()).listed()).isEmpty();
    assertThat(look(2, Map.of()).listed()).containsAll(recorded(3));
  }

  @Test
  @DisplayName("reads the metrics of the old members only while there is a learner")
  void metrics() {
    assertThat(look(3, Map.of()).metrics()).isEmpty();

    join(true);

    assertThat(look(3, Map.of()).metrics()).containsOnlyKeys("demo-0", "demo-1", "demo-2");
  }

  @Table(
      """
      3 voters                | false
      no leader; 0 1 silent   | true
      no leader; 0 1 2 silent | false
      """)
  @DisplayName("tells without a quorum whether an old member still serves its peers:")
  void peers(Look given, boolean serves) {
    source = given;

    assertThat(look(3, Map.of()).servesPeers()).isEqualTo(serves);
  }

  @Test
  @DisplayName("reads the selectors only if the plan has Services")
  void selectors() {
    assertThat(look(3, SERVICES).selectors()).isEqualTo(Fact.known(SERVICES));
    assertThat(look(3, Map.of()).selectors()).isEqualTo(Fact.known(Map.of()));
  }

  @Test
  @DisplayName("allows a change without a login only in the namespace of the old members")
  void change() {
    MemberEndpoint member = recorded(1).get(0).endpoint(target);
    join(false);
    assertThat(observer().forChange(member)).isEqualTo(Fact.known(member));

    target = new ClusterRef("strangers", "next");

    assertThat(observer().forChange(member).why()).get().asString().contains("Write the key");
  }

  private void join(boolean learner) {
    joined.add(new Member(Look.id(7), "next-0", List.of(goal().cluster().peerUrl(0)), learner));
  }

  private MoveLook look(int onRecord, Map<String, Map<String, String>> services) {
    MoveRecord.Plan plan = new MoveRecord.Plan("hash", goal().settings(), Look.OURS, 3, services);
    Interceptor withoutPods =
        call ->
            call.port() == MemberProbe.class
                ? EtcdView.nothingAsked()
                : Look.of("0 1 2 gone").seen().workload();
    return observer()
        .look(
            Interceptor.around(Sandbox.of(1).ports(), withoutPods),
            MoveRecord.begin(plan, recorded(onRecord)),
            source.lastKnown());
  }

  private SourceObserver observer() {
    Interceptor etcd = this::answer;
    Interceptor kubernetes =
        call -> Fact.known(call.name().equals("selectors") ? SERVICES : Optional.empty());
    Interceptor unused = call -> fail(call.name());
    MovePorts ports =
        new MovePorts(
            (endpoints, limits) -> probe(),
            unused.wrap(Membership.class, null),
            etcd.wrap(SourceEtcd.class, null),
            kubernetes.wrap(SourceObjects.class, null),
            unused.wrap(MoveRecords.class, null));
    return new SourceObserver(ports, goal(), Operator.POLICY.probeLimits());
  }

  private EtcdView probe() {
    probes++;
    EtcdView view = source.seen().etcd();
    return with(view, "linearizableMembers", view.linearizableMembers().map(any -> members()));
  }

  private Fact<?> answer(Interceptor.Call call) {
    MemberEndpoint asked = (MemberEndpoint) call.arguments()[0];
    if (call.name().equals("hasAuthentication")) {
      source = afterLogin.orElse(source);
    }
    if (source.seen().etcd().answers().values().stream()
        .filter(one -> one.endpoint().clientUrl().equals(asked.clientUrl()))
        .noneMatch(one -> one.status().isKnown())) {
      return Fact.unknown("no answer");
    }
    return Fact.known(
        switch (call.name()) {
          case "pinned" -> asked;
          case "clientUrls" ->
              members().stream().collect(toMap(one -> one, one -> List.of(clientUrl(one))));
          case "metrics" -> new SourceEtcd.Metrics(1, Set.of());
          case "askAsPeer" -> Look.OURS;
          default -> false;
        });
  }

  private List<Member> members() {
    return Stream.concat(OLD.stream(), joined.stream()).toList();
  }

  private MoveGoal goal() {
    return new MoveGoal(
        new ClusterGoal(target, 3, ClusterGoal.Scheme.HTTP, Optional.empty()),
        new MoveGoal.NewMembers(
            new EtcdRelease(3, 6, 16, ""), 1, 1, false, Optional.empty(), false, Map.of()),
        OLD.stream().map(SourceObserverTest::clientUrl).toList(),
        AllowedHosts.all(),
        Optional.empty(),
        false,
        false);
  }

  private static List<OldMember> recorded(int count) {
    return IntStream.range(0, count)
        .mapToObj(OLD::get)
        .map(one -> new OldMember(one.id(), one.name(), one.peerUrls().get(0), clientUrl(one)))
        .toList();
  }

  private static URI clientUrl(Member member) {
    String ordinal = member.name().substring(member.name().indexOf('-') + 1);
    return URI.create("http://10.0.0.%s:2379".formatted(ordinal));
  }
}
