package dev.requorum.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.e2e.stage.OnAnySite;
import dev.requorum.e2e.stage.Scenario;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReview;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OnAnySite
@DisplayName("The operator's ServiceAccount")
class OperatorIdentityTest extends Scenario {
  @Test
  @Tag("S15")
  @DisplayName("may list pods, but neither list Secrets, nor bind roles, nor delete what it needs")
  void rights() {
    operator();

    cluster.await("it may list pods", () -> may("list", "", "pods"));
    assertThat(may("list", "", "secrets")).isFalse();
    assertThat(may("create", "rbac.authorization.k8s.io", "rolebindings")).isFalse();
    assertThat(may("delete", "operator.etcd.io", "etcdclusters")).isFalse();
    assertThat(List.of("services", "configmaps", "nodes"))
        .noneMatch(kind -> may("delete", "", kind));
  }

  private boolean may(String verb, String group, String resource) {
    String review =
        """
        apiVersion: authorization.k8s.io/v1
        kind: SubjectAccessReview
        spec:
          user: system:serviceaccount:%s:requorum
          groups: ["system:serviceaccounts", "system:authenticated"]
          resourceAttributes: {namespace: %s, verb: %s, group: "%s", resource: %s}
        """
            .formatted(site.operatorNamespace(namespace), namespace, verb, group, resource);
    var reviews = client.authorization().v1().subjectAccessReview();
    return reviews
        .create(Serialization.unmarshal(review, SubjectAccessReview.class))
        .getStatus()
        .getAllowed();
  }
}
