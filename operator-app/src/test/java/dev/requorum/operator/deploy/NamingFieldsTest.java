package dev.requorum.operator.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.resources.world.OperatorWorld;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The definitions")
class NamingFieldsTest {

  /** Is looked for in the path of each field with text, and in its description. */
  private static final Pattern SUSPECT =
      Pattern.compile("(?i)image|secret|service ?account|claim|pvc|issuer|ref[.]name");

  /** Patterns of the paths that need no list of their own. */
  private static final List<String> HARMLESS =
      List.of(
          // The operator creates this Secret, and leaves one of another owner alone.
          "etcdusers.secret.*",
          // The cluster decides which namespaces may have users.
          "etcdusers.clusterRef.*",
          // The policy refuses all other kinds of volumes.
          ".*volumes\\[].(?!(emptyDir|configMap|downwardAPI|secret|persistentVolumeClaim|projected|image)[.]).*",
          // It checks these together with imageRegistry, issuerName and serviceAccountName.
          "etcdclusters.version",
          ".*[.]issuerKind",
          ".*serviceAccountToken.(audience|path)",
          // These name something else, or nothing.
          ".*(secretKeyRef.key|secret.items\\[].(key|path)|configMap(Key)?Ref.name|resources.claims.*)",
          ".*[.](provider|accessModes|storageClassName|volumeRetention|imagePullPolicy|pullPolicy)");

  @Test
  @DisplayName(
      "have no field that may name an image, ServiceAccount, Secret or claim, unless the admission policy limits it")
  void allAreLimited() {
    List<String> suspects =
        Stream.of("etcdclusters", "etcdbackups", "etcdrestores", "etcdkeyrestores", "etcdusers")
            .flatMap(plural -> suspects(plural, spec(plural)))
            .toList();

    assertThat(HARMLESS)
        .allMatch(harmless -> suspects.stream().anyMatch(path -> path.matches(harmless)));
    assertThat(suspects)
        .filteredOn(path -> HARMLESS.stream().noneMatch(path::matches))
        .as(
            "add a new field to deploy/chart/templates/_names.tpl and naming-fields.txt, or to HARMLESS")
        .containsExactlyInAnyOrderElementsOf(
            NamingField.limited().stream().map(field -> "etcdclusters." + field.path()).toList());
  }

  private static JSONSchemaProps spec(String plural) {
    var version = OperatorWorld.definition(plural).getSpec().getVersions().get(0);
    return version.getSchema().getOpenAPIV3Schema().getProperties().get("spec");
  }

  /** A field that keeps unknown fields can name anything. */
  private static Stream<String> suspects(String path, JSONSchemaProps field) {
    if (Boolean.TRUE.equals(field.getXKubernetesPreserveUnknownFields())) {
      return Stream.of(path);
    }
    if (!field.getProperties().isEmpty()) {
      return field.getProperties().entrySet().stream()
          .flatMap(one -> suspects(path + "." + one.getKey(), one.getValue()));
    }
    if (field.getItems() != null && !field.getItems().getSchema().getProperties().isEmpty()) {
      return suspects(path + "[]", field.getItems().getSchema());
    }
    boolean hasText =
        List.of("string", "array", "object").contains(String.valueOf(field.getType()));
    return hasText && SUSPECT.matcher(path + " " + field.getDescription()).find()
        ? Stream.of(path)
        : Stream.empty();
  }
}
