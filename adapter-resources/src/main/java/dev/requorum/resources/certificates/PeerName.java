package dev.requorum.resources.certificates;

import dev.requorum.fabric8.objects.EtcdContainer;
import dev.requorum.jetcd.TlsIdentity;
import dev.requorum.ports.kubernetes.Serving;
import dev.requorum.resources.objects.EtcdTls;
import java.util.Optional;

/**
 * Decides when members admit only one common name at the peer port. That port asks for no login,
 * and an issuer of cert-manager may sign for others, too. The name is the operator's, because it
 * asks there as well.
 */
record PeerName(TlsRound round, ClusterSecrets secrets) {
  static boolean isWanted(TlsRound round) {
    return round.cluster().hasAuth() && round.asked().issuer().isPresent();
  }

  /** Empty until a member that demands the name would be sure to find it at all others. */
  Optional<String> admitted() {
    boolean issued =
        secrets
            .identity(CertificateUse.PEER)
            .map(TlsIdentity::certificate)
            .filter(PeerName::hasName)
            .isPresent();
    return isWanted(round) && issued && isPresented()
        ? Optional.of(CertificateProfile.OPERATOR)
        : Optional.empty();
  }

  private boolean isPresented() {
    Optional<EtcdContainer> template = round.api().statefulSet().map(EtcdContainer::of);
    return template
            .filter(etcd -> etcd.serving() != Serving.TLS || EtcdTls.peerName(etcd).isPresent())
            .isPresent()
        || round.engine().allPeersPresent(PeerName::hasName);
  }

  private static boolean hasName(String pem) {
    return X509.parse(pem).stream()
        .findFirst()
        .flatMap(X509::commonName)
        .equals(Optional.of(CertificateProfile.OPERATOR));
  }
}
