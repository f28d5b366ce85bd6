package dev.requorum.fabric8.objects;

import com.google.common.base.Strings;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Outcome;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.PortRefusal;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.policy.v1.Eviction;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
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
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the API server. Each request is bounded in time and sent once, because the next turn asks
 * again anyway. Each failure becomes a {@link PortFailure} here.
 */
public final class ApiServer {

  /** How long one request may take; the client allows itself as much again to notice. */
  public static final Duration REQUEST_LIMIT = Duration.ofSeconds(5);

  /** A node has about 15 KB, and the client holds several copies of a page while it reads it. */
  private static final long NODES_PER_PAGE = 100;

  private static final int TRIES = 5;
  private static final String PATH = "/api/v1/namespaces/%s/%s/%s";
  private static final Logger LOG = LoggerFactory.getLogger(ApiServer.class);

  /**
   * Part of what the API server says if it never evicts this pod, or this operator has the roles of
   * an earlier release. It has no reasons for them that a program could read.
   */
  private static final List<String> CANNOT_EVICT =
      List.of("more than one PodDisruptionBudget", "cannot create resource \"pods/eviction\"");

  private final KubernetesClient client;
  private final SharedRead<List<Node>> nodes = new SharedRead<>(() -> readNodes(NODES_PER_PAGE));

  public ApiServer(KubernetesClient client) {
    RequestConfig bounded =
        new RequestConfigBuilder(client.getConfiguration().getRequestConfig())
            .withRequestTimeout((int) REQUEST_LIMIT.toMillis())
            .withRequestRetryBackoffLimit(0)
            .build();
    this.client = client.newClient(bounded).adapt(KubernetesClient.class);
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
      return Fact.unknown(e.getMessage());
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
  public static <T extends HasMetadata> Resource<T> resource(KubernetesClient client, T object) {
    String namespace = object.getMetadata().getNamespace();
    var resource = client.resource(object);
    return namespace == null ? resource : resource.inNamespace(namespace);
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
  public static Outcome retrying(String what, Supplier<Optional<Outcome>> attempt) {
    for (int i = 0; i < TRIES; i++) {
      Optional<Outcome> outcome = attempt.get();
      if (outcome.isPresent()) {
        return outcome.get();
      }
    }
    throw new PortFailure(what, "it was changed meanwhile, " + TRIES + " times in a row");
  }

  /** Lists all nodes. Concurrent callers share the list: 5,000 nodes have 75 MB. */
  public List<Node> nodes() {
    return nodes.get();
  }

  List<Node> readNodes(long perPage) {
    List<Node> all = new ArrayList<>();
    String next = "";
    do {
      var page = new ListOptionsBuilder().withLimit(perPage).withContinue(next).build();
      var read = call("list Nodes", () -> client.resources(Node.class, NodePage.class).list(page));
      all.addAll(read.getItems());
      next = Strings.nullToEmpty(read.getMetadata().getContinue());
    } while (!next.isEmpty());
    return all;
  }

  /**
   * Deletes an object of the core API group, such as a pod. Refused if an object with another uid
   * has its name by now.
   *
   * @param atOnce without a grace period, so that no kubelet has to confirm the end of a pod
   */
  public Outcome delete(HasMetadata live, boolean atOnce) {
    String uid = live.getMetadata().getUid();
    return delete(
        live, only(uid).withGracePeriodSeconds(atOnce ? 0L : null), what -> replaced(what, uid));
  }

  /** Deletes an object of the core API group. Refused if it was changed since it was read. */
  public Outcome deleteUnchanged(HasMetadata live) {
    var of = live.getMetadata();
    var unchanged =
        new DeleteOptionsBuilder().withNewPreconditions(of.getResourceVersion(), of.getUid());
    return delete(live, unchanged, what -> Outcome.refused(what + " was changed meanwhile"));
  }

  private Outcome delete(
      HasMetadata live, DeleteOptionsBuilder options, Function<String, Outcome> conflict) {
    var of = live.getMetadata();
    String what = "%s %s/%s".formatted(live.getKind(), of.getNamespace(), of.getName());
    String path = PATH.formatted(of.getNamespace(), live.getPlural(), of.getName());
    try {
      client.raw(path, "DELETE", options.build());
      return Outcome.done();
    } catch (KubernetesClientException e) {
      return notRemoved("delete " + what, e, conflict.apply(what));
    }
  }

  /**
   * Evicts the pod of this uid if its PodDisruptionBudget allows it; empty if that cannot be asked.
   */
  public Optional<Outcome> evict(String namespace, String pod, String uid, boolean dryRun) {
    Eviction eviction = new EvictionBuilder().withNewMetadata().withName(pod).endMetadata().build();
    eviction.setDeleteOptions(only(uid).withDryRun(dryRun ? List.of("All") : List.of()).build());
    try {
      client.raw(PATH.formatted(namespace, "pods", pod) + "/eviction", "POST", eviction);
      return Optional.of(Outcome.done());
    } catch (KubernetesClientException e) {
      List<String> budgets = ApiFailure.refusingBudgets(e);
      if (!budgets.isEmpty()) {
        return Optional.of(Outcome.refused(String.join("; ", budgets)));
      }
      String why = ApiFailure.inWords(e);
      if (CANNOT_EVICT.stream().anyMatch(why::contains)) {
        String name = namespace + "/" + pod;
        LOG.warn("{} is restarted though its PodDisruptionBudget cannot be asked: {}", name, why);
        return Optional.empty();
      }
      return Optional.of(notRemoved("evict pod " + pod, e, Outcome.refused(why)));
    }
  }

  private static DeleteOptionsBuilder only(String uid) {
    return new DeleteOptionsBuilder().withNewPreconditions(null, uid);
  }

  private static Outcome notRemoved(String what, KubernetesClientException e, Outcome conflict) {
    return switch (e.getCode()) {
      case HttpURLConnection.HTTP_NOT_FOUND -> Outcome.done();
      case HttpURLConnection.HTTP_CONFLICT -> conflict;
      default -> throw failure(what, e);
    };
  }

  /** Refuses an act because the object that was seen no longer has this name. */
  public static Outcome replaced(String object, String uid) {
    return Outcome.refused(object + " is not the one of uid " + uid + " any more");
  }

  public static PortFailure failure(String what, KubernetesClientException e) {
    String why = ApiFailure.inWords(e);
    PortFailure failure =
        ApiFailure.isRefusal(e) ? new PortRefusal(what, why) : new PortFailure(what, why);
    failure.initCause(e);
    return failure;
  }
}
