package dev.requorum.resources.certificates;

import dev.requorum.resources.api.EtcdCluster;
import java.util.List;
import java.util.Locale;

/** What a certificate is for. Each has a Secret, and a Certificate if cert-manager issues it. */
enum CertificateUse {
  CA,
  /** A member serves clients with it, and calls its own HTTP gateway. */
  SERVER,
  PEER,
  CLIENT,
  OPERATOR;

  /** What members and their clients need. */
  static final List<CertificateUse> MOUNTED = List.of(SERVER, PEER, CLIENT);

  /** The name that etcd-operator gives its Secret. */
  String secret(EtcdCluster cluster) {
    return "%s-%s-tls".formatted(cluster.name(), name().toLowerCase(Locale.ROOT));
  }

  /** The name of the Secret that cert-manager writes. */
  String issuedSecret(EtcdCluster cluster) {
    return "%s-%s-issued".formatted(cluster.name(), name().toLowerCase(Locale.ROOT));
  }
}
