package dev.requorum.core.internal.move;

import static dev.requorum.core.internal.move.Obstacle.unread;
import static dev.requorum.core.internal.move.Obstacle.when;

import dev.requorum.core.internal.account.Words;
import dev.requorum.core.internal.growth.ApplyChecks;
import dev.requorum.core.move.MoveGoal;
import dev.requorum.core.release.EtcdRelease;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.Denial;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.etcd.MemberStatus;
import dev.requorum.ports.move.SourceEtcd;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what would go wrong in the move of a source. What is unknown is an obstacle, too. */
record SourceChecks(Survey seen, MoveGoal goal) {
  /** The last old member stops before it is removed, and the others must be a majority then. */
  private static final int SMALLEST = 3;

  /** Says nothing else of a source to which the owner has not shown any access. */
  List<Obstacle> obstacles() {
    return access()
        .findFirst()
        .map(List::of)
        .orElseGet(
            () ->
                Stream.of(
                        manifest(),
                        confirmed().stream().flatMap(this::member),
                        versions(),
                        checksOfRights(),
                        room(),
                        users(),
                        Obstacle.inSource(seen.set(), seen.etcd()),
                        unread("The Services", seen.selectors()),
                        unread("The v2 API", seen.v2Keys()))
                    .flatMap(some -> some)
                    .distinct()
                    .toList());
  }

  private List<Member> confirmed() {
    return seen.etcd().linearizableMembers().value().orElseThrow();
  }

  private Stream<Obstacle> access() {
    String scheme = goal.cluster().scheme().word();
    return Stream.of(
            OldAddresses.forbidden(seen.members(), goal).stream(),
            when(
                goal.endpoints().stream().anyMatch(url -> !scheme.equals(url.getScheme())),
                seen.hasTls()
                    ? "Members with spec.tls cannot join a source in plain text. Add spec.tls after the move"
                    : "The source serves clients over TLS. Set spec.tls, with the CA of the source"),
            unanswered("The source does not answer: ", seen.listed()),
            unanswered(
                "No quorum of the source answers at the URLs that its members advertise: ",
                seen.etcd().linearizableMembers()),
            unanswered("The users of the source cannot be read: ", seen.access().authentication()),
            seen
                .access()
                .refusal()
                .map(
                    why -> Obstacle.of(why, "etcdctl put %s yes".formatted(Access.key(goal.ref()))))
                .stream())
        .flatMap(some -> some);
  }

  private Stream<Obstacle> unanswered(String what, Fact<?> answer) {
    return answer.why().stream()
        .map(
            why ->
                Denial.in(why).map(this::denied).orElse(Obstacle.of(Words.around(what, why, ""))));
  }

  private Obstacle denied(String words) {
    return goal.members()
        .certificateUser()
        .map(SourceChecks::lacksUser)
        .orElse(
            Obstacle.of(
                "The source refuses the operator: %s. Name a Secret with the password of root in spec.bootstrap.join.secretRef"
                    .formatted(words)));
  }

  private static Obstacle lacksUser(String user) {
    return new Obstacle(
        "The source has authentication on, and the operator's certificate names the user %s. Give that user the role root"
            .formatted(user),
        Commands.addRoot(user));
  }

  private Stream<Obstacle> manifest() {
    return Stream.of(
            when(
                goal.cluster().size() < SMALLEST,
                "A move needs a spec.size of %d or more, so that an old member can stop. Shrink the cluster afterwards"
                    .formatted(SMALLEST)),
            when(
                goal.members().isolated(),
                "spec.networkPolicy would keep the old members from reaching the new ones. Add it after the move"),
            when(
                goal.goesBack(),
                "spec.bootstrap.join.goBack is set, and no move has begun. Remove it"))
        .flatMap(some -> some);
  }

  /** The first obstacle of this member. */
  private Stream<Obstacle> member(Member member) {
    String name = member.podName();
    URI peer = member.peerUrls().get(0);
    boolean answers =
        seen.etcd().status(name).filter(own -> own.id().equals(member.id())).isPresent();
    return Stream.of(
            when(
                goal.ref().ordinalOf(name).isPresent(),
                "The old members have the names that the new ones would get. Give the EtcdCluster another name"),
            when(
                confirmed().stream().filter(one -> one.podName().equals(name)).count() > 1,
                "Several old members have the name %s. Restart them with different names"
                    .formatted(name)),
            when(
                member.learner(),
                "%s is a learner, and etcd allows only one. Promote or remove it".formatted(name)),
            when(
                !answers,
                "%s does not answer at a client URL of its own. Start it, correct its --advertise-client-urls, or remove it"
                    .formatted(name)),
            when(
                member.peerUrls().size() > 1
                    || String.valueOf(peer.getHost())
                        .matches("localhost|127\\.[0-9.]+|0\\.0\\.0\\.0|\\[::1?]"),
                "%s must have exactly one peer URL, which pods can reach. Set it with etcdctl member update"
                    .formatted(name)),
            when(
                seen.hasTls() && !"https".equals(peer.getScheme()),
                "%s speaks to its peers in plain text, and could not reach members with spec.tls. Move the peers of the source to TLS first"
                    .formatted(name)),
            Stream.ofNullable(seen.details().get(name)).flatMap(details -> peers(member, details)))
        .flatMap(some -> some)
        .limit(1);
  }

  private Stream<Obstacle> peers(Member member, Survey.Details details) {
    String remedy =
        "https".equals(member.peerUrls().get(0).getScheme())
            ? ". If its peers have a CA, spec.tls and its clients need the same"
            : ". Open that port to the operator and the new members";
    Stream<Obstacle> cut =
        details.metrics().value().stream()
            .flatMap(
                metrics ->
                    confirmed().stream()
                        .filter(
                            other ->
                                !other.equals(member)
                                    && seen.details().containsKey(other.name())
                                    && !metrics.peers().contains(other.id())))
            .map(
                other ->
                    Obstacle.of(
                        "%s is not connected to %s. Find out what separates them"
                            .formatted(member.name(), other.name())));
    return Stream.of(
            details.asPeer().why().stream()
                .map(
                    why ->
                        Obstacle.of(
                            Words.around(
                                member.name() + " does not answer a new peer: ", why, remedy))),
            details.metrics().why().stream()
                .map(
                    why ->
                        Obstacle.of(
                            Words.around(
                                "The metrics of %s cannot be read at its client URL: "
                                    .formatted(member.name()),
                                why,
                                ". If it has --listen-client-http-urls, restart it without"))),
            cut)
        .flatMap(some -> some);
  }

  /** Another minor version would end the way back, or could not join. */
  private Stream<Obstacle> versions() {
    EtcdRelease wanted = goal.members().version();
    return seen.statuses()
        .map(MemberStatus::version)
        .flatMap(
            version -> {
              Optional<EtcdRelease> old =
                  EtcdRelease.parse(version).filter(one -> one.atLeast(3, 5, 0));
              return when(
                  old.filter(
                          one ->
                              one.isOf(wanted.major(), wanted.minor())
                                  && one.compareTo(wanted) <= 0)
                      .isEmpty(),
                  "The source runs etcd %s, and spec.version is %s. %s"
                      .formatted(
                          version,
                          wanted,
                          old.isEmpty()
                              ? "Upgrade the source to 3.5 first"
                              : "Take the same version or a later patch of it, and upgrade after the move"));
            });
  }

  private Stream<Obstacle> checksOfRights() {
    EtcdRelease wanted = goal.members().version();
    return seen.statuses()
        .flatMap(status -> EtcdRelease.parse(status.version()).stream())
        .flatMap(
            old ->
                when(
                    seen.hasAuthentication() && ApplyChecks.differ(Stream.of(old, wanted)),
                    "The source runs etcd %s with authentication, and %s checks rights differently, so it could leave writes out. Set spec.version to v%1$s, and upgrade after the move"
                        .formatted(old, wanted)));
  }

  private Stream<Obstacle> room() {
    long quota =
        seen.details().values().stream()
            .flatMap(one -> one.metrics().value().stream())
            .mapToLong(SourceEtcd.Metrics::quota)
            .max()
            .orElse(0);
    long database = seen.statuses().mapToLong(MemberStatus::dbSize).max().orElse(0);
    return Stream.concat(
        when(
            goal.members().quota() < quota,
            "A member with a lower quota than the source's can stop all writes. Add --quota-backend-bytes=%d to spec.etcdOptions"
                .formatted(quota == Long.MAX_VALUE ? -1 : quota)),
        when(
            goal.members().volume() < database,
            "The database of the source has %d MiB. Raise spec.storageSpec.volumeSizeRequest"
                .formatted(database >> 20)));
  }

  private Stream<Obstacle> users() {
    if (!seen.hasAuthentication()) {
      return when(
          goal.members().authentication(),
          "The source has authentication off, so spec.auth would lock its clients out. Add it after the move");
    }
    Optional<String> user = goal.members().certificateUser();
    return user.isPresent()
        ? user
            .filter(any -> !seen.knowsOperator().equals(Fact.known(true)))
            .map(SourceChecks::lacksUser)
            .stream()
        : when(
            !goal.members().authentication(),
            "The source has authentication on, and a password does not work without a quorum. Add auth: {} to the spec, so that the operator can repair the cluster");
  }
}
