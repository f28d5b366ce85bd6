package dev.requorum.resources.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.fabric8.objects.StatefulSets;
import dev.requorum.ports.Reason;
import dev.requorum.ports.kubernetes.DowngradeMark;
import dev.requorum.resources.api.EtcdClusterStatus;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A lower minor version in the manifest")
class VersionChangeTest extends ObjectsFixture {

  @Test
  @DisplayName("marks the StatefulSet, whose template follows the manifest in all but the version")
  void marks() {
    givenMembersOf("3.6.16");
    ask("version: v3.5.36, etcdOptions: [--log-level=warn]");
    assertThat(ensure(NEW)).isEqualTo(DONE);
    assertThat(from()).contains("v3.6.16");
    assertThat(etcd().getImage()).endsWith(":v3.6.16");
    assertThat(etcd().getArgs()).contains("--log-level=warn");
    assertThat(objects.pending(cluster)).contains("Continuing the downgrade");

    assertRefused("version: v3.7.3", "until the downgrade is called off");
  }

  @Test
  @DisplayName("does not get into a StatefulSet that is created again")
  void createdAgain() {
    givenMembersOf("3.6.16");
    admin.resource(statefulSet()).delete();
    ask("version: v3.5.36");
    assertThat(ensure(NEW)).isEqualTo(DONE);
    assertThat(from()).contains("v3.6.16");
    assertThat(etcd().getImage()).endsWith(":v3.6.16");
  }

  @Test
  @DisplayName("needs no downgrade while a member still runs it")
  void upgradeTakenBack() {
    givenMembersOf("3.5.36");
    ask("version: v3.5.36");
    assertThat(ensure(NEW)).isEqualTo(DONE);
    assertThat(from()).isEmpty();
    assertThat(etcd().getImage()).endsWith(":v3.5.36");
  }

  @Test
  @DisplayName("is refused if the members could not restart, or not return")
  void refused() {
    givenMembersOf("3.6.16");
    assertRefused("version: v3.5.21", "must be 3.5.32 or a newer 3.5");
    assertRefused("version: v3.5.36, etcdOptions: [--enable-v2=true]", "Add it afterwards");
    assertRefused("version: v3.5.36, size: 1, storageSpec: null", "set spec.size to 3 first");
    assertThat(from()).isEmpty();
  }

  private void givenMembersOf(String version) {
    ensure(NEW);
    cluster.setStatus(new EtcdClusterStatus());
    cluster.getStatus().currentVersion = version;
  }

  private void assertRefused(String fields, String why) {
    ask(fields);
    assertThat(refusal(Reason.INVALID_SPEC, ensure(NEW))).contains(why);
  }

  private Optional<String> from() {
    return StatefulSets.view(statefulSet()).downgrade().map(DowngradeMark::from);
  }
}
