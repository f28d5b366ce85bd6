package dev.requorum.ports.etcd;

import static dev.requorum.ports.etcd.Eventually.eventually;

import dev.requorum.ports.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;

/** The cluster of one test of an etcd contract, and the ways to look at it. */
abstract class EtcdFixture {

  static final ProbeLimits LIMITS = new ProbeLimits(Duration.ofSeconds(3), Duration.ofSeconds(3));
  static final Duration WAIT_MAX = Duration.ofSeconds(30);

  ClusterUnderTest cluster;

  /** The members that are asked: at first all voters. */
  List<MemberEndpoint> asked;

  /** A healthy cluster of {@code m0} to {@code m(voters - 1)}. */
  protected abstract ClusterUnderTest healthy(int voters);

  void givenVoters(int voters) {
    cluster = healthy(voters);
    asked = IntStream.range(0, voters).mapToObj(number -> cluster.endpoint("m" + number)).toList();
  }

  @AfterEach
  void closeCluster() {
    if (cluster != null) {
      cluster.close();
    }
  }

  EtcdView look() {
    return cluster.probe().probe(asked, LIMITS);
  }

  EtcdView lookUntil(String claim, Predicate<EtcdView> wanted) {
    return eventually(claim, WAIT_MAX, this::look, wanted);
  }

  EtcdView lookUntil(String member, String claim, Predicate<MemberStatus> wanted) {
    return lookUntil(member + " " + claim, view -> view.status(member).filter(wanted).isPresent());
  }

  MemberStatus statusOf(String member) {
    return lookUntil(member, "answers", any -> true).status(member).orElseThrow();
  }

  List<Member> confirmedMembers() {
    EtcdView view = lookUntil("a confirmed list", seen -> seen.linearizableMembers().isKnown());
    return view.linearizableMembers().value().orElseThrow();
  }

  void repeatUntilDone(Supplier<Outcome> act) {
    eventually("etcd accepts it", WAIT_MAX, act, Outcome::isDone);
  }
}
