package dev.requorum.fabric8.internal;

import com.google.common.base.Strings;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.PortRefusal;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeList;
import io.fabric8.kubernetes.api.model.Preconditions;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.dsl.Gettable;
import io.fabric8.kubernetes.client.dsl.Resource;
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

  /** A node has about 15 KB, so that no page takes long or much memory. */
  private static final long NODES_PER_PAGE = 500;

  private static final int TRIES = 5;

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

  /** Sends a request. {@code what} describes it in the message of a failure. */
  public <T> T call(String what, Supplier<T> request) {
    try {
      return request.get();
    } catch (KubernetesClientException e) {
      throw failure(what, e);
    }
  }

  /** Returns what was read, or why that failed. */
  public static <T> Fact<T> fact(Supplier<T> read) {
    try {
      return Fact.known(read.get());
    } catch (PortFailure e) {
      return Fact.unknown(String.valueOf(e.getMessage()));
    }
  }

  /** Reads an object; empty if it does not exist. */
  public <T> Optional<T> find(String what, Gettable<T> object) {
    return Optional.ofNullable(call("read " + what, object::get));
  }

  /** Reads an object by its name; empty if it does not exist. */
  public <T extends HasMetadata> Optional<T> find(Class<T> kind, String namespace, String name) {
    String what = "%s %s/%s".formatted(HasMetadata.getKind(kind), namespace, name);
    return find(what, client.resources(kind).inNamespace(namespace).withName(name));
  }

  /** Addresses the object in its own namespace, even if the client is bound to another one. */
  static <T extends HasMetadata> Resource<T> resource(KubernetesClient client, T object) {
    String namespace = object.getMetadata().getNamespace();
    return namespace == null
        ? client.resource(object)
        : client.resource(object).inNamespace(namespace);
  }

  /** Creates the object; false if it exists already, or its namespace does not. */
  public boolean create(String what, HasMetadata object) {
    return unlessOvertaken(what, () -> resource(client, object).create()).isPresent();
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

  /** Repeats an attempt to read, decide and write while it is overtaken and returns empty. */
  static Outcome retrying(String what, Supplier<Optional<Outcome>> attempt) {
    for (int i = 0; i < TRIES; i++) {
      Optional<Outcome> outcome = attempt.get();
      if (outcome.isPresent()) {
        return outcome.get();
      }
    }
    throw new PortFailure(what, "it was changed meanwhile, " + TRIES + " times in a row");
  }

  /** Lists all nodes. Concurrent callers share the list: 5,000 nodes have 75 MB. */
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

  /**
   * Deletes an object of the core API group, such as a pod.
   *
   * @param atOnce without a grace period, so that no kubelet has to confirm the end of a pod
   * @return false if an object with another uid has its name by now
   */
  public boolean delete(HasMetadata live, boolean atOnce) {
    String namespace = live.getMetadata().getNamespace();
    String name = live.getMetadata().getName();
    DeleteOptions options = new DeleteOptions();
    options.setPreconditions(new Preconditions(null, live.getMetadata().getUid()));
    options.setGracePeriodSeconds(atOnce ? 0L : null);
    try {
      String path = "/api/v1/namespaces/%s/%s/%s".formatted(namespace, live.getPlural(), name);
      client.raw(path, "DELETE", options);
      return true;
    } catch (KubernetesClientException e) {
      return switch (e.getCode()) {
        case HttpURLConnection.HTTP_NOT_FOUND -> true;
        case HttpURLConnection.HTTP_CONFLICT -> false;
        default -> throw failure("delete %s %s/%s".formatted(live.getKind(), namespace, name), e);
      };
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
