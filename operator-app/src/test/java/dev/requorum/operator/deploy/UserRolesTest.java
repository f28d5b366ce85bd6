package dev.requorum.operator.deploy;

import static dev.requorum.resources.world.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.world.OperatorWorld;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("With the shipped ClusterRoles, which a real controller aggregates,")
class UserRolesTest {

  private static final List<String> VERBS =
      List.of("get", "list", "watch", "create", "update", "patch", "delete");
  private static final List<String> RESOURCES =
      List.of("etcdclusters", "etcdbackups", "etcdrestores", "etcdkeyrestores", "etcdusers");

  private final OperatorWorld world = OperatorWorld.shared();
  private final String namespace = world.newNamespace();

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "view, get list watch, false",
    "edit, get list watch create update patch delete, true",
    "admin, get list watch create update patch delete, true"
  })
  @DisplayName(
      "a role of Kubernetes has its rights on the three resources, and cannot write a status")
  void rights(String role, String verbs, boolean scales) {
    String binding =
        "roleRef: {kind: ClusterRole, name: %s}, subjects: [{kind: User, name: colleague}]";
    world.add(namespace, RoleBinding.class, role, binding.formatted(role));

    try (KubernetesClient user = world.as("colleague")) {
      for (String resource : RESOURCES) {
        eventually(
            () ->
                assertThat(VERBS)
                    .filteredOn(verb -> may(user, verb, resource, ""))
                    .containsExactly(verbs.split(" ")));
        assertThat(List.of("update", "patch"))
            .noneMatch(verb -> may(user, verb, resource, "status"));
      }
      assertThat(may(user, "patch", "etcdclusters", "scale")).isEqualTo(scales);
    }
  }

  private boolean may(KubernetesClient user, String verb, String resource, String subresource) {
    var review =
        new SelfSubjectAccessReviewBuilder()
            .withNewSpec()
            .withNewResourceAttributes()
            .withNamespace(namespace)
            .withVerb(verb)
            .withGroup(EtcdCluster.GROUP)
            .withResource(resource)
            .withSubresource(subresource)
            .endResourceAttributes()
            .endSpec();
    return user.resource(review.build()).create().getStatus().getAllowed();
  }
}
