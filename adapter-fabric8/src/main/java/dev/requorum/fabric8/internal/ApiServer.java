package dev.requorum.fabric8.internal;

import com.google.common.base.Strings;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.PortRefusal;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.dsl.Gettable;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Calls the API server. Each request is bounded in time and sent once, because the next turn asks
 * again anyway. Each failure becomes a {@link PortFailure} here.
 */
public final class ApiServer {

  /** How long one request may take; the client allows itself as much again to notice. */
  public static final Duration REQUEST_LIMIT = Duration.ofSeconds(5);

  /** Of 15 KB each, so that no page takes long, or much memory. */
  private static final long NODES_PER_PAGE = 500;

  private final KubernetesClient client;
  private final SharedRead<List<Node>> nodes;

  public ApiServer(KubernetesClient client) {
    RequestConfig bounded =
        new RequestConfigBuilder(client.getConfiguration().getRequestConfig())
            .withRequestTimeout((int) REQUEST_LIMIT.toMillis())
            .withRequestRetryBackoffLimit(0)
            .build();
    this.client = client.newClient(bounded).adapt(KubernetesClient.class);
    this.nodes = new SharedRead<>(() -> readNodes(NODES_PER_PAGE));
  }

  /** A client whose requests are bounded in the same way. */
  public KubernetesClient client() {
    return client;
  }

  /**
   * @param what the call in words, for the failure's message
   * @throws PortFailure if the request failed
   */
  public <T> T call(String what, Supplier<T> request) {
    try {
      return request.get();
    } catch (KubernetesClientException e) {
      throw failure(what, e);
    }
  }

  /**
   * Reads an object; empty if it does not exist.
   *
   * @throws PortFailure if the request failed
   */
  public <T> Optional<T> find(String what, Gettable<T> object) {
    return Optional.ofNullable(call("read " + what, object::get));
  }

  /** Reads an object by its name; empty if it does not exist. */
  public <T extends HasMetadata> Optional<T> find(Class<T> kind, String namespace, String name) {
    String what = "%s %s/%s".formatted(HasMetadata.getKind(kind), namespace, name);
    return find(what, client.resources(kind).inNamespace(namespace).withName(name));
  }

  /** Creates the object; false if it exists already, or its namespace does not. */
  public boolean create(String what, HasMetadata object) {
    return unlessOvertaken(what, () -> client.resource(object).create()).isPresent();
  }

  /** Patches the object; false if it was changed or deleted since it was read. */
  public boolean patch(String what, HasMetadata live, JsonPatch patch) {
    return unlessOvertaken(what, () -> patch.applyTo(client, live)).isPresent();
  }

  /** Sends a write; empty if another client changed, created or deleted the object meanwhile. */
  public <T> Optional<T> unlessOvertaken(String what, Supplier<T> request) {
    try {
      return Optional.of(request.get());
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_CONFLICT
          || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return Optional.empty();
      }
      throw failure(what, e);
    }
  }

  /**
   * All nodes, as they are after this call. Who asks at the same time shares the list: it has 75 MB
   * where there are 5,000 nodes.
   *
   * @throws PortFailure if a request failed
   */
  List<Node> nodes() {
    return nodes.get();
  }

  List<Node> readNodes(long perPage) {
    List<Node> all = new ArrayList<>();
    String next = "";
    do {
      ListOptions page = new ListOptionsBuilder().withLimit(perPage).withContinue(next).build();
      NodeList read = call("list Nodes", () -> client.nodes().list(page));
      all.addAll(read.getItems());
      next = Strings.nullToEmpty(read.getMetadata().getContinue());
    } while (!next.isEmpty());
    return all;
  }

  public boolean delete(HasMetadata live, boolean atOnce) {
    var data = live.getMetadata();
    return delete(live.getClass(), data.getNamespace(), data.getName(), data.getUid(), atOnce)
        != Deletion.ANOTHER_OBJECT;
  }

  /** What became of a deletion. */
  public enum Deletion {
    DELETED,
    NOT_THERE,
    ANOTHER_OBJECT
  }

  /**
   * Deletes exactly the object of this uid.
   *
   * @param kind of the core API group, such as Pod
   * @param atOnce without a grace period: a pod's object goes though no kubelet says that it ended
   */
  public Deletion delete(
      Class<? extends HasMetadata> kind,
      String namespace,
      String name,
      String uid,
      boolean atOnce) {
    DeleteOptions options =
        new DeleteOptionsBuilder()
            .withGracePeriodSeconds(atOnce ? 0L : null)
            .withNewPreconditions()
            .withUid(uid)
            .endPreconditions()
            .build();
    try {
      client.raw(
          "/api/v1/namespaces/%s/%s/%s".formatted(namespace, HasMetadata.getPlural(kind), name),
          "DELETE",
          options);
      return Deletion.DELETED;
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return Deletion.NOT_THERE;
      }
      if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
        return Deletion.ANOTHER_OBJECT;
      }
      throw failure("delete %s %s/%s".formatted(HasMetadata.getKind(kind), namespace, name), e);
    }
  }

  static PortFailure failure(String what, KubernetesClientException e) {
    String why = ApiFailure.inWords(e);
    PortFailure failure =
        ApiFailure.isRefusal(e) ? new PortRefusal(what, why) : new PortFailure(what, why);
    failure.initCause(e);
    return failure;
  }
}
