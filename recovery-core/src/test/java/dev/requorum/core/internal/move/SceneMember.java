package dev.requorum.core.internal.move;

import static dev.requorum.ports.Copy.with;

import dev.requorum.core.model.Look;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.Alarm;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberAnswer;
import dev.requorum.ports.etcd.MemberId;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.move.OldMember;
import dev.requorum.ports.move.SourceEtcd;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An old member in a {@link Scene}, and the phrases that change it. */
final class SceneMember {
  final MemberId id;
  final Set<String> unconnected = new HashSet<>();
  String name;
  List<URI> peerUrls;
  boolean listed = true;
  boolean recorded = true;
  boolean hasPod = true;
  Fact<ClusterId> asPeer = Fact.known(Look.OURS);
  Fact<Long> quota = Fact.known(Scene.QUOTA);

  private boolean learner;
  private boolean knowsNewMembers = true;
  private Fact<MemberStatus> status;
  private Optional<ClusterId> peersOnly = Optional.empty();
  private Optional<String> tlsFailure = Optional.empty();

  SceneMember(int ordinal) {
    id = new MemberId(0xa0 + ordinal);
    name = "old-" + ordinal;
    peerUrls = List.of(URI.create("http://" + name + ".old.etcd.svc:2380"));
    status =
        Fact.known(
            new MemberStatus(
                id, Look.OURS, Optional.empty(), 3, 50, 50, 40, false, "3.6.16", 1, List.of()));
  }

  void is(String phrase, String text) {
    switch (phrase) {
      case "silent" -> status = Fact.unknown("no answer");
      case "refuses" -> status = Fact.unknown("etcdserver: permission denied");
      case "serves only peers" -> {
        is("silent", "");
        peersOnly = Optional.of(Look.OURS);
      }
      case "certificate expired" -> {
        is("silent", "");
        tlsFailure = Optional.of("it has expired");
      }
      case "answers as another member" -> answers("id", new MemberId(0xff));
      case "of another cluster" -> answers("clusterId", new ClusterId(9));
      case "at revision" -> answers("revision", Long.valueOf(text));
      case "runs etcd" -> answers("version", text);
      case "database" -> answers("dbSize", Long.valueOf(text));
      case "has no space" ->
          answers("errors", List.of(new Alarm(id, Alarm.Kind.NOSPACE).toString()));
      case "lists no new member" -> knowsNewMembers = false;
      case "not connected to" -> unconnected.add(text);
      case "closed to peers" -> asPeer = Fact.unknown("connection refused");
      case "quota" ->
          quota = Fact.known(text.equals("none") ? Long.MAX_VALUE : Long.parseLong(text));
      case "metrics unknown" -> quota = Fact.unknown("timed out");
      default -> inTheMembership(phrase, text);
    }
  }

  private void inTheMembership(String phrase, String text) {
    switch (phrase) {
      case "a learner" -> learner = true;
      case "not a member" -> listed = false;
      case "not on record" -> recorded = false;
      case "no pod" -> hasPod = false;
      case "never started" -> {
        is("silent", "");
        name = "";
      }
      case "named" -> name = text;
      case "peer URLs" -> peerUrls = Stream.of(text.split(" ", -1)).map(URI::create).toList();
      default -> throw new IllegalArgumentException("no phrase: " + phrase);
    }
  }

  void replaceInUrls(String part, String replacement) {
    peerUrls =
        peerUrls.stream()
            .map(url -> URI.create(url.toString().replace(part, replacement)))
            .toList();
  }

  Member member() {
    return new Member(id, name, peerUrls, learner);
  }

  OldMember address() {
    URI peer = peerUrls.get(0);
    return new OldMember(id, name, peer, URI.create(peer.toString().replace("2380", "2379")));
  }

  MemberAnswer answer(List<Member> all) {
    List<Member> known =
        all.stream()
            .filter(one -> knowsNewMembers || Look.CLUSTER.ordinalOf(one.podName()).isEmpty())
            .toList();
    return new MemberAnswer(
        address().endpoint(Look.CLUSTER), status, status.map(any -> known), peersOnly, tlsFailure);
  }

  Fact<SourceEtcd.Metrics> metrics(List<Member> all) {
    Set<MemberId> peers =
        all.stream()
            .filter(one -> !one.id().equals(id) && !unconnected.contains(one.podName()))
            .map(Member::id)
            .collect(Collectors.toSet());
    return quota.map(bytes -> new SourceEtcd.Metrics(bytes, peers));
  }

  boolean answers() {
    return status.isKnown();
  }

  private void answers(String component, Object value) {
    status = status.map(was -> with(was, component, value));
  }
}
