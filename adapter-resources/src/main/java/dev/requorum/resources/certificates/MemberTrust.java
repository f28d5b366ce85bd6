package dev.requorum.resources.certificates;

import static dev.requorum.resources.status.Finding.Type.CERTIFICATES_VALID;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Comparators;
import dev.requorum.core.trust.Distrust;
import dev.requorum.core.trust.TrustRepair;
import dev.requorum.jetcd.PresentedCertificates;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.resources.status.Finding;
import io.fabric8.kubernetes.api.model.Secret;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Runs the {@link TrustRepair} of each cluster, until all members are known to accept the Secrets
 * that they mount. It remembers only what saves requests.
 */
final class MemberTrust {

  /** A member that does not answer holds up the round for seconds. */
  private static final Duration ASK_AGAIN = Duration.ofSeconds(10);

  /** The last look at the members, for the Secrets that were created at {@code secretsMade}. */
  private record Look(Instant secretsMade, Instant at, boolean settled, Optional<Finding> finding) {

    boolean isDue(Instant now) {
      return !settled && !now.isBefore(at.plus(ASK_AGAIN));
    }
  }

  private final Workload workload;
  private final InstantSource clock;
  private final Cache<ClusterRef, Look> looks =
      CacheBuilder.newBuilder().expireAfterAccess(Duration.ofDays(1)).build();

  MemberTrust(Workload workload, InstantSource clock) {
    this.workload = workload;
    this.clock = clock;
  }

  /** Whether members refused the certificates, and it is time to ask them again. */
  boolean isDue(ClusterRef cluster) {
    Look last = looks.getIfPresent(cluster);
    return last != null && last.finding().isPresent() && last.isDue(clock.instant());
  }

  /**
   * Restarts the members that refuse the certificates, and reports them; empty if there are none.
   */
  Optional<Finding> repair(TlsRound round, ClusterSecrets secrets) {
    ClusterRef cluster = round.cluster().ref();
    Secret peer = secrets.secret(CertificateUse.PEER).orElse(null);
    Secret server = secrets.secret(CertificateUse.SERVER).orElse(null);
    if (peer == null || server == null) {
      looks.invalidate(cluster);
      return Optional.empty();
    }
    Instant made = Comparators.max(created(peer), created(server));
    Look last = looks.getIfPresent(cluster);
    if (last != null && last.secretsMade().equals(made) && !last.isDue(round.now())) {
      return last.finding();
    }
    if (!round.hasMembers()) {
      looks.invalidate(cluster);
      return Optional.empty();
    }
    Distrust found =
        new TrustRepair(cluster, workload, member -> accepts(member, peer, server))
            .advance(made, round.accepted());
    Optional<Finding> finding =
        found.message().map(why -> CERTIFICATES_VALID.is(false, Reason.CERTIFICATE_UNTRUSTED, why));
    // from the end of the look, so that the next round reports it if this one writes no status
    looks.put(cluster, new Look(made, clock.instant(), found.isSettled(), finding));
    return finding;
  }

  private static Instant created(Secret secret) {
    return Instant.parse(secret.getMetadata().getCreationTimestamp());
  }

  /** The port for peers comes first, because it also answers without a leader. */
  private static Fact<Boolean> accepts(MemberEndpoint member, Secret peer, Secret server) {
    return accepts(member, member.peerUrl().orElseThrow(), peer)
        .flatMap(so -> so ? accepts(member, member.clientUrl(), server) : Fact.known(false));
  }

  private static Fact<Boolean> accepts(MemberEndpoint member, URI url, Secret secret) {
    var identity = Optional.of(ClusterSecrets.read(secret, ClusterSecrets.TLS));
    return new PresentedCertificates(any -> identity).sharesCa(member, url);
  }
}
