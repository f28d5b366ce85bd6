package dev.requorum.operator;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.base.Throwables;
import dev.requorum.fabric8.objects.ApiServer;
import dev.requorum.operator.config.StartFailure;
import dev.requorum.resources.api.EtcdBackup;
import dev.requorum.resources.api.EtcdCluster;
import dev.requorum.resources.api.EtcdKeyRestore;
import dev.requorum.resources.api.EtcdRestore;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.okhttp.OkHttpClientFactory;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import okhttp3.ConnectionPool;
import okhttp3.OkHttpClient;

/** The operator's client of the API server. */
final class ApiClient {

  private static final long PING_MILLIS = 10_000;
  private static final int IDLE_CONNECTIONS = 20;
  private static final int IDLE_SECONDS = 10;

  @JsonIgnoreProperties("managedFields")
  private interface WithoutManagers {}

  @JsonIncludeProperties({"conditions", "volumesAttached", "allocatable"})
  private interface OnlyWhatIsUsed {}

  /** Makes the two clients of an operator. */
  @FunctionalInterface
  interface Source {

    /** For the checks at the start, and then only for the Lease. */
    KubernetesClient first();

    /** For all other requests. */
    default KubernetesClient gated(Predicate<String> gate, KubernetesClient first) {
      return behind(gate, first);
    }
  }

  private ApiClient() {}

  /** Finds the API server as kubectl and pods do. */
  static KubernetesClient create() {
    try {
      return create(Config.autoConfigure(null));
    } catch (RuntimeException e) { // the client's YAML parser has exceptions of its own
      // the first line only: further ones quote the file, which may hold a token
      throw new StartFailure(
          "KUBECONFIG must name a readable kubeconfig, if it is set: %s",
          Throwables.getRootCause(e).toString().lines().findFirst().orElse(""));
    }
  }

  /**
   * A client that does without connections that were cut without a word, as when the node of the
   * API server dies. Over HTTP/2 all requests would share such a connection for a minute and a
   * half, and without pings a watch would hear nothing for ten.
   */
  static KubernetesClient create(Config config) {
    config.setHttp2Disable(true);
    config.setRequestTimeout((int) ApiServer.REQUEST_LIMIT.toMillis());
    config.setWebsocketPingInterval(PING_MILLIS);
    return build(config, leanJson(), new KeepingConnections(builder -> {}));
  }

  /**
   * A client with the same address and rights, which sends only the writes that the gate permits.
   * It has connections and threads of its own: however many of its requests hang, they cannot take
   * the connection of the given client.
   */
  private static KubernetesClient behind(Predicate<String> gate, KubernetesClient client) {
    var http = new KeepingConnections(new GatedWrites(gate)::addTo);
    return build(client.getConfiguration(), client.getKubernetesSerialization(), http);
  }

  private static KubernetesClient build(
      Config config, KubernetesSerialization json, KeepingConnections http) {
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withHttpClientFactory(http)
        .withKubernetesSerialization(json)
        .build();
  }

  /**
   * Skips who manages which field, and most of the status of a node: there can be 5,000. It also
   * skips unknown fields, because the CustomResourceDefinition is newer during an upgrade.
   */
  static KubernetesSerialization leanJson() {
    JsonMapper.Builder mapper =
        JsonMapper.builder()
            .addMixIn(ObjectMeta.class, WithoutManagers.class)
            .addMixIn(NodeStatus.class, OnlyWhatIsUsed.class)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    // loads no class for a kind that is not watched
    KubernetesSerialization json = new KubernetesSerialization(mapper.build(), false);
    json.registerKubernetesResource(Status.class);
    json.registerKubernetesResource(EtcdCluster.class);
    json.registerKubernetesResource(EtcdBackup.class);
    json.registerKubernetesResource(EtcdRestore.class);
    json.registerKubernetesResource(EtcdKeyRestore.class);
    return json;
  }

  /**
   * Keeps a connection for each of many rounds at once, which would otherwise open new ones all the
   * time. It keeps them for seconds, not minutes: each one that was cut costs a request that fails.
   */
  private static final class KeepingConnections extends OkHttpClientFactory {
    private final Consumer<OkHttpClient.Builder> more;

    KeepingConnections(Consumer<OkHttpClient.Builder> more) {
      this.more = more;
    }

    @Override
    protected void additionalConfig(OkHttpClient.Builder builder) {
      builder.connectionPool(new ConnectionPool(IDLE_CONNECTIONS, IDLE_SECONDS, TimeUnit.SECONDS));
      more.accept(builder);
    }
  }
}
