package dev.requorum.e2e.stage;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.requorum.e2e.fixture.Site;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.world.WorldProcess;
import dev.requorum.fabric8.controlplane.Await;
import dev.requorum.fabric8.controlplane.Binaries;
import java.util.List;
import java.util.Map;

/** A real cert-manager, which all scenarios share. */
public final class CertManager {
  /** The fields of a cluster that uses it, as in the sample of etcd-operator. */
  public static final String ISSUED =
      """
      tls: {provider: cert-manager, providerCfg: {certManagerCfg: {commonName: etcd-operator-system,
        validityDuration: 365d, issuerKind: ClusterIssuer, issuerName: selfsigned}}}""";

  private static final String NAME = "cert-manager";
  private static final String RIGHTS =
      """
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: cert-manager}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: cert-manager}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: ServiceAccount, name: cert-manager, namespace: cert-manager}]
      """;
  private static final String ISSUER =
      """
      apiVersion: cert-manager.io/v1
      kind: ClusterIssuer
      metadata: {name: selfsigned}
      spec: {selfSigned: {}}
      """;

  private static WorldProcess process;

  private CertManager() {}

  public static boolean isBuilt() {
    return Binaries.find(NAME).isPresent();
  }

  /** Starts it in the local world. A cluster must have it already. Otherwise skips the scenario. */
  public static synchronized void require(Site site) {
    if (Site.isCluster()) {
      assumeTrue(site.client().getApiGroup("cert-manager.io") != null, "there is no cert-manager");
    } else if (process == null) {
      assumeTrue(isBuilt(), "e2e/binaries/ensure.sh cert-manager builds it, and needs Go");
      site.apply(site.createNamespace(NAME), RIGHTS);
      String kubeconfig = site.world().kubeconfigFor(NAME, NAME).toString();
      List<String> command = List.of(Binaries.path(NAME).toString(), "--kubeconfig", kubeconfig);
      process = site.world().startProcess(NAME, command, Map.of());
      String ready = "cert-manager runs";
      Await.until(ready, TestCluster.LIMIT, () -> process.log().contains(ready), process::log);
    }
    site.client().resource(ISSUER).serverSideApply();
  }
}
