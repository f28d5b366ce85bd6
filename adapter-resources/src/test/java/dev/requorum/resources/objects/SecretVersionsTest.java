package dev.requorum.resources.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.resources.objects.SecretVersions.Seen;
import dev.requorum.resources.world.OperatorWorld;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A Secret that is not watched")
class SecretVersionsTest {

  private final KubernetesClient admin = OperatorWorld.shared().admin();
  private final String namespace = OperatorWorld.shared().newNamespace();
  private Instant now = Instant.parse("2026-01-31T12:00:00Z");
  private final SecretVersions versions = new SecretVersions(new ApiServer(admin), () -> now);

  @Test
  @DisplayName("is found to be edited or deleted within a minute, and is not read before its time")
  void changed() {
    Secret edited = create("edited");
    Secret deleted = create("deleted");
    List<Seen> all = List.of(Seen.of(edited), Seen.of(deleted), Seen.of(create("same")));
    all.forEach(versions::note);
    admin.resource(edited.edit().addToStringData("password", "other").build()).update();
    admin.resource(deleted).delete();

    now = now.plusSeconds(40);
    assertThat(versions.changed(all)).isEmpty();
    now = now.plusSeconds(10);
    assertThat(versions.changed(all)).containsExactly(Seen.of(edited), Seen.of(deleted));
  }

  @Test
  @DisplayName("is read at once by an operator that has just started")
  void afterStart() {
    Secret deleted = create("deleted");
    admin.resource(deleted).delete();

    assertThat(versions.changed(List.of(Seen.of(deleted)))).containsExactly(Seen.of(deleted));
  }

  private Secret create(String name) {
    var secret = new SecretBuilder().withNewMetadata().withNamespace(namespace).withName(name);
    return admin.resource(secret.endMetadata().build()).create();
  }
}
