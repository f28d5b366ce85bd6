package dev.requorum.core.sim;

import dev.requorum.core.trust.CaReplacement;
import dev.requorum.core.trust.Distrust;
import dev.requorum.core.trust.TrustRepair;
import dev.requorum.ports.Fact;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.ServedCertificates;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.ports.kubernetes.Workload;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The CAs of a cluster, which are numbers: in its Secrets, in the files of its pods, and in its
 * members, which read the trusted ones only when they start.
 */
final class Certificates implements ServedCertificates {

  /**
   * Clients need no time in a story. It is shorter than a kubelet takes to update the files of a
   * pod.
   */
  static final Duration OVERLAP = Duration.ofSeconds(2);

  private static final int KUBELET_SYNC_SECONDS = 40;

  /** What a member's Secrets have: the trusted CAs, and the one that signed its certificate. */
  record Mounted(Set<Integer> trusted, int signer) {
    static final Mounted FIRST = new Mounted(Set.of(0), 0);
  }

  /** As the Secret of the CA has it. */
  CaReplacement<Integer> stored = new CaReplacement<>(Set.of(0), Set.of(0), true, Instant.EPOCH);

  Mounted handedOut = Mounted.FIRST;

  /** The CAs that the StatefulSet names. */
  Set<Integer> named = Set.of(0);

  Instant createdAt = Instant.EPOCH;

  /** Empty until the owner asks for a new CA. */
  Optional<Instant> askedSince = Optional.empty();

  /** The oldest CA since the Secrets were last made anew. */
  private int first;

  /** By the clock of the API server, as the times of pods are. */
  private Instant secretsMade = Instant.EPOCH;

  /** What the operator said last about members that refuse the certificates. */
  private String said = "";

  private boolean deleted;

  private final World world;

  Certificates(World world) {
    this.world = world;
  }

  /** Somebody deletes all Secrets, and no operator remembers the CA. Only if all serve over TLS. */
  void delete() {
    if (world.kube.template.serving() != Serving.TLS
        || world.kube.pods.values().stream()
            .anyMatch(pod -> pod.template.serving() != Serving.TLS)) {
      return;
    }
    deleted = true;
    askedSince = askedSince.or(() -> Optional.of(Instant.EPOCH));
  }

  /** Makes deleted Secrets anew, and restarts the members that do not trust their CA. */
  void repair(Workload workload, OperatorProcess operator, Instant now) {
    if (deleted) {
      deleted = false;
      first = Collections.max(stored.newest()) + 1;
      createdAt = now;
      secretsMade = world.now();
      stored = CaReplacement.signedBy(first, List.of(now), Set.of(first));
      handOut();
    }
    if (first > 0) {
      Function<MemberEndpoint, Fact<Boolean>> accepts =
          member ->
              at(member.clientUrl())
                  .filter(one -> world.net.talk(operator.place, one.machine.place))
                  .map(one -> Fact.known(acceptsOperator(one)))
                  .orElse(Fact.unknown("no answer"));
      Distrust found = new TrustRepair(World.CLUSTER, workload, accepts).advance(secretsMade, true);
      said = found.message().orElse("");
      found.toRestart().forEach(pod -> world.report.count("members restarted for a new CA"));
    }
  }

  /** The members whose etcd a human is asked to restart, once their pods have the new files. */
  List<String> toRestartByHand() {
    return world
        .running()
        .filter(one -> said.contains("A new pod of %s might not".formatted(one.name)))
        .filter(one -> !acceptsOperator(one) && one.pod.files.equals(Optional.of(handedOut)))
        .map(one -> one.name)
        .toList();
  }

  boolean acceptsOperator(Etcd member) {
    return Collections.max(member.trusted) >= first;
  }

  /** Members keep their connections when the Secrets are made anew, until one of them restarts. */
  boolean connects(Etcd one, Etcd other) {
    return first == 0 || !Collections.disjoint(one.trusted, other.trusted);
  }

  /** Writes the members' Secrets, and has the pods restarted if they are to trust other CAs. */
  void handOut() {
    int signer = stored.newestInUse() ? Collections.max(stored.newest()) : handedOut.signer();
    handedOut = new Mounted(stored.trusted(), signer);
    if (!named.equals(stored.trusted()) && world.rebuilding().isEmpty()) {
      named = stored.trusted();
      world.kube.restartAllPods();
    }
  }

  boolean isSettled() {
    return !deleted && !stored.isUnderWay() && named.equals(stored.trusted());
  }

  /**
   * Updates the files of some pods, and checks that all members of these Secrets accept each other.
   */
  void second() {
    List<Etcd> members = world.running().filter(one -> world.kube.has(one.pod)).toList();
    for (Etcd one : members) {
      boolean syncs = (world.kube.second + 7L * one.pod.ordinal) % KUBELET_SYNC_SECONDS == 0;
      if (syncs && world.net.talk(one.machine.place, Network.API)) {
        one.pod.files = Optional.of(handedOut);
      }
    }
    world.checks.upkeep.replacesCa(members.stream().filter(this::acceptsOperator).toList());
  }

  boolean isTrustedBy(Etcd member, Etcd peer) {
    return peer.trusted.contains(signer(member));
  }

  private static int signer(Etcd member) {
    return member.pod.files.orElseThrow().signer();
  }

  /** The certificate of a member is the number of its CA. */
  @Override
  public Optional<String> certificate(MemberEndpoint member, URI url) {
    return at(url).map(one -> "" + signer(one));
  }

  private Optional<Etcd> at(URI url) {
    return world
        .running()
        .filter(one -> one.pod.ip.equals(url.getHost()) && !one.hangs)
        .findFirst();
  }
}
