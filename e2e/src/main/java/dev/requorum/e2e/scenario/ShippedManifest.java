package dev.requorum.e2e.scenario;

import com.google.common.io.Resources;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/** {@code deploy/install.yaml}, which the build puts on the class path. */
public final class ShippedManifest {
  private static final String BINDING =
      """
      apiVersion: rbac.authorization.k8s.io/v1
      kind: %s
      metadata: {name: %s}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: %s, name: %s}
      subjects: [{kind: ServiceAccount, name: requorum, namespace: %s}]
      """;

  private ShippedManifest() {}

  public static List<HasMetadata> objects(KubernetesClient client) {
    return client.resourceList(text("deploy/install.yaml")).items();
  }

  /**
   * Grants its rights to the ServiceAccount of one namespace, as {@code deploy/namespaced} does
   * with its component {@code nodes}.
   */
  public static void grantRights(Site site, String namespace) {
    for (HasMetadata object : objects(site.client())) {
      String name = object.getMetadata().getName();
      if (name.equals("requorum-nodes") && object instanceof ClusterRole) {
        site.client().resource(object).serverSideApply();
        site.apply(
            namespace,
            BINDING.formatted(
                "ClusterRoleBinding", name + "-" + namespace, "ClusterRole", name, namespace));
      } else if (Set.of("requorum-clusters", "requorum-leader").contains(name)
          && object.getKind().endsWith("Role")) {
        String role = Serialization.asYaml(object).replace("\"ClusterRole\"", "Role");
        site.client().resource(role).inNamespace(namespace).forceConflicts().serverSideApply();
        site.apply(namespace, BINDING.formatted("RoleBinding", name, "Role", name, namespace));
      } else if (object.getKind().equals("ServiceAccount")) {
        site.client().resource(object).inNamespace(namespace).serverSideApply();
      }
    }
  }

  static String text(String resource) {
    try {
      return Resources.toString(Resources.getResource(resource), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
