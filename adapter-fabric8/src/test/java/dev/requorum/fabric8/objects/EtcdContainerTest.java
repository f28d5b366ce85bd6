package dev.requorum.fabric8.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.kubernetes.Serving;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The container that etcd runs in")
@Tag("unit")
class EtcdContainerTest {

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "gcr.io/etcd-development/etcd:v3.6.16, v3.6.16",
    "registry.example:5000/etcd:3.5.21, 3.5.21",
    "etcd:v3.6.16@sha256:0a1b, v3.6.16",
    "registry.example:5000/etcd,",
    "registry.example:5000/etcd@sha256:0a1b,",
    "etcd,",
    ",",
  })
  @DisplayName("tells its image's tag, which is neither a registry's port nor a digest")
  void imageTag(String image, String tag) {
    Container sidecar = new ContainerBuilder().withName("sidecar").withImage("other:v1").build();
    Container etcd = new ContainerBuilder().withName("etcd").withImage(image).build();
    assertThat(EtcdContainer.of(List.of(sidecar, etcd)).imageTag())
        .isEqualTo(Optional.ofNullable(tag));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          args: ["--advertise-client-urls=https://a:2379"]                          | TLS        | true
          args: [--advertise-client-urls, "https://a:2379"]                         | TLS        | true
          command: [etcd, "-advertise-client-urls=https://a:2379"]                  | TLS        | true
          command: [sh, -c, 'exec etcd --advertise-client-urls "https://$IP:2379"'] | TLS        | true
          env: [{name: ETCD_ADVERTISE_CLIENT_URLS, value: "https://a:2379"}]        | TLS        | true
          env: [{name: ETCD_ADVERTISE_CLIENT_URLS, value: "http://a:2379"}]         | PLAIN_TEXT | true
          args: [--listen-client-urls, "http://a:1,https://a:2"]                    | BOTH       | false
          env: [{name: ETCD_ADVERTISE_CLIENT_URLS, valueFrom: {}}]                  | PLAIN_TEXT | false
          args: [--config-file=/etc/etcd.yaml]                                      | PLAIN_TEXT | false
          """)
  @DisplayName("tells how it serves, in whichever form etcd gets its options")
  void serving(String yaml, Serving serving, boolean certain) {
    EtcdContainer etcd = new EtcdContainer(0, Serialization.unmarshal(yaml, Container.class));

    assertThat(etcd.serving()).isEqualTo(serving);
    assertThat(etcd.showsScheme()).isEqualTo(certain);
  }
}
