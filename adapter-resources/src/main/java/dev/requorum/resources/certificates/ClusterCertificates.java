package dev.requorum.resources.certificates;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Comparators;
import dev.requorum.core.trust.CaEngine;
import dev.requorum.core.trust.CaReplacement;
import dev.requorum.fabric8.Fabric8Workload;
import dev.requorum.fabric8.objects.ApiFailure;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.jetcd.PresentedCertificates;
import dev.requorum.jetcd.TlsIdentities;
import dev.requorum.jetcd.TlsIdentity;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.Workload;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.objects.ClusterApi;
import dev.requorum.resources.objects.Ensured;
import dev.requorum.resources.objects.Ensured.Refusal;
import dev.requorum.resources.objects.NotWrittenException;
import dev.requorum.resources.objects.Ownership;
import dev.requorum.resources.objects.SecretVersions;
import dev.requorum.resources.validation.TlsAsked;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Gives each cluster with {@code spec.tls} the certificates of its members and clients, and renews
 * them. {@link OwnIssuer} or {@link CertManagerIssuer} makes them, and both follow {@link
 * CaReplacement}. Secrets of another owner are never changed.
 */
public final class ClusterCertificates implements TlsIdentities {

  /** How often to read all Secrets. {@link Known#polled} names those that are read more often. */
  private static final Duration LOOK_AGAIN = Duration.ofHours(1);

  /** How often to ask whether all members have their {@link PeerName} by now. */
  private static final Duration ASK_PEERS = Duration.ofSeconds(10);

  /**
   * The certificate of the operator, the next look, and the earliest end of a certificate.
   *
   * @param witness the Secret of the CA, or that of the peers if there is none
   * @param polled the witness, and the Secret of the clients. A member with a broken Secret shows
   *     by itself
   * @param secrets all of them, without their data
   */
  private record Known(
      TlsIdentity identity,
      Instant next,
      Optional<Instant> end,
      Optional<Secret> witness,
      List<SecretVersions.Seen> polled,
      List<Secret> secrets) {

    Known dueBy(Instant latest) {
      return new Known(identity, Comparators.min(next, latest), end, witness, polled, secrets);
    }

    Optional<Secret> ca(EtcdCluster cluster) {
      return witness
          .filter(secret -> Ownership.isOwned(cluster, secret))
          .filter(
              secret -> secret.getMetadata().getName().equals(CertificateUse.CA.secret(cluster)));
    }
  }

  private final ApiServer api;
  private final InstantSource clock;
  private final Duration overlap;
  private final Function<EtcdCluster, String> domains;
  private final Workload workload;
  private final MemberTrust members;
  private final SecretVersions versions;
  private final PresentedCertificates presented = new PresentedCertificates(this);
  private final Cache<ClusterRef, Known> clusters =
      CacheBuilder.newBuilder().expireAfterAccess(Duration.ofDays(1)).build();

  /**
   * @param overlap for how long a CA that is replaced is still trusted, so that clients can read
   *     their files again
   * @param domains the DNS domain in the names of a cluster's members
   */
  public ClusterCertificates(
      KubernetesClient client,
      InstantSource clock,
      Duration overlap,
      Function<EtcdCluster, String> domains) {
    this.api = new ApiServer(client);
    this.clock = clock;
    this.overlap = overlap;
    this.domains = domains;
    this.workload = new Fabric8Workload(client);
    this.versions = new SecretVersions(api, clock);
    this.members = new MemberTrust(workload, clock);
  }

  /** The operator's own; empty before the first {@link #ensure} of the cluster. */
  @Override
  public Optional<TlsIdentity> find(ClusterRef cluster) {
    return known(cluster).map(Known::identity);
  }

  /**
   * Whether {@link #ensure} should be called, though no object of the cluster has changed. Reads
   * the Secrets that are due.
   */
  public boolean areDue(ClusterRef cluster) {
    return known(cluster)
        .filter(
            known ->
                !clock.instant().isBefore(known.next())
                    || members.isDue(cluster)
                    || !versions.changed(known.polled()).isEmpty())
        .isPresent();
  }

  /** The Secrets as {@link #ensure} has left them, without their data. */
  public List<Secret> secrets(EtcdCluster cluster) {
    return known(cluster.ref())
        .filter(any -> TlsAsked.by(cluster).isPresent())
        .map(Known::secrets)
        .orElse(List.of());
  }

  /** When the first certificate of the cluster ends; empty if it has none. */
  public Optional<Instant> end(ClusterRef cluster) {
    return known(cluster).flatMap(Known::end);
  }

  private Optional<Known> known(ClusterRef cluster) {
    return Optional.ofNullable(clusters.getIfPresent(cluster));
  }

  /**
   * Creates missing certificates, renews those that are due, and restarts members that refuse them.
   * Does nothing for a cluster in plain text.
   *
   * @param accepted whether the manifest is. If not, a cluster without certificates gets none, and
   *     no CA is replaced
   * @throws PortFailure if the API server could not be asked
   */
  public CertificateState ensure(EtcdCluster cluster, boolean accepted) {
    Optional<TlsAsked> asked = TlsAsked.by(cluster);
    if (asked.isEmpty()) {
      return CertificateState.only(new Ensured.Done());
    }

    try {
      return issue(round(cluster, asked.get(), accepted));
    } catch (NotWrittenException e) {
      return CertificateState.only(e.result);
    } catch (KubernetesClientException e) {
      return CertificateState.unread(answer(cluster.ref(), e));
    }
  }

  /**
   * For one round, after {@link #ensure}; empty if the cluster has no certificates. Makes no
   * request.
   */
  public Optional<UserCertificates> ofUsers(EtcdCluster cluster) {
    return TlsAsked.by(cluster)
        .flatMap(
            asked ->
                find(cluster.ref())
                    .map(own -> new UserCertificates(round(cluster, asked, false), own)));
  }

  private TlsRound round(EtcdCluster cluster, TlsAsked asked, boolean accepted) {
    var engine = new CaEngine(cluster.ref(), workload, presented, overlap);
    return new TlsRound(
        new ClusterApi(api, cluster),
        asked,
        domains.apply(cluster),
        accepted,
        clock.instant(),
        engine);
  }

  private CertificateState issue(TlsRound round) {
    ClusterRef cluster = round.cluster().ref();
    Optional<TlsIdentity> before = find(cluster);
    TlsRound.Result result =
        round.asked().issuer().isPresent()
            ? new CertManagerIssuer(round).issue(round.asked().issuer().get())
            : new OwnIssuer(round, known(cluster).flatMap(known -> known.ca(round.cluster())))
                .issue(before);
    Optional<Secret> witness =
        result
            .secrets()
            .secret(CertificateUse.CA)
            .or(() -> result.secrets().secret(CertificateUse.PEER));
    List<SecretVersions.Seen> polled =
        Stream.concat(witness.stream(), result.secrets().secret(CertificateUse.CLIENT).stream())
            .map(SecretVersions.Seen::of)
            .toList();
    polled.forEach(versions::note);
    Instant next = result.due().stream().reduce(round.now().plus(LOOK_AGAIN), Comparators::min);
    // the adapter keeps its TLS contexts as long as it gets the same object
    Optional<TlsIdentity> operator = result.operator().equals(before) ? before : result.operator();
    operator.ifPresent(
        own ->
            clusters.put(
                cluster,
                new Known(
                    own,
                    next,
                    result.state().end(),
                    witness,
                    polled,
                    result.secrets().ofTheData())));
    Optional<String> peerName = new PeerName(round, result.secrets()).admitted();
    if (PeerName.isWanted(round) && peerName.isEmpty()) {
      known(cluster)
          .ifPresent(known -> clusters.put(cluster, known.dueBy(round.now().plus(ASK_PEERS))));
    }
    CertificateState state =
        result.state().admitting(result.secrets().authorities(result.ownCa()), peerName);
    return members.repair(round, result.secrets()).map(state::saying).orElse(state);
  }

  private static Ensured answer(ClusterRef cluster, KubernetesClientException e) {
    if (ApiFailure.isRefusal(e)) {
      return new Refusal(
          Reason.ACT_REFUSED,
          "The certificates of %s are refused: %s".formatted(cluster, ApiFailure.inWords(e)));
    }
    return switch (e.getCode()) {
      case HttpURLConnection.HTTP_CONFLICT, HttpURLConnection.HTTP_NOT_FOUND ->
          new Ensured.Overtaken();
      case HttpURLConnection.HTTP_FORBIDDEN ->
          new Refusal(
              Reason.INVALID_SPEC,
              "spec.tls needs the right to get, create and patch Secrets in namespace %s: %s. Grant it as docs/security.md says"
                  .formatted(cluster.namespace(), ApiFailure.inWords(e)));
      default ->
          throw new PortFailure("write the certificates of " + cluster, ApiFailure.inWords(e));
    };
  }
}
