package dev.requorum.fabric8.objects;

import dev.requorum.ports.PortFailure;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Why a request to the API server failed. */
public final class ApiFailure {

  /** Bad Request, Forbidden, Unprocessable Entity. */
  public static final Set<Integer> REFUSALS = Set.of(400, 403, 422);

  private static final Pattern NO_RIGHT = Pattern.compile("User \"[^\"]*\" cannot ");

  private static final int TOO_MANY_REQUESTS = 429;

  private ApiFailure() {}

  /** Whether the API server has too much to do, and may accept the same request later. */
  public static boolean isTooBusy(KubernetesClientException e) {
    return e.getCode() == TOO_MANY_REQUESTS;
  }

  /** The answer behind a failure, if it is that the request is forbidden. */
  public static Optional<KubernetesClientException> forbidden(PortFailure e) {
    return e.getCause() instanceof KubernetesClientException why
            && why.getCode() == HttpURLConnection.HTTP_FORBIDDEN
        ? Optional.of(why)
        : Optional.empty();
  }

  /**
   * Whether the API server refused the object itself, for example because of a quota. If the
   * operator lacks the right to send it, that is no such refusal.
   */
  public static boolean isRefusal(KubernetesClientException e) {
    return REFUSALS.contains(e.getCode()) && !lacksRight(inWords(e));
  }

  /** Whether the API server says with these words that the operator may not send a request. */
  public static boolean lacksRight(String words) {
    return NO_RIGHT.matcher(words).find();
  }

  /** Returns the API server's own message, or else that of the network or the client. */
  public static String inWords(KubernetesClientException e) {
    if (e.getStatus() != null && e.getStatus().getMessage() != null) {
      return e.getStatus().getMessage();
    }
    Throwable cause = e.getCause() == null ? e : e.getCause();
    return cause.getMessage() == null ? cause.toString() : cause.getMessage();
  }

  /** Whether an object was refused because its namespace is being deleted. */
  public static boolean isNamespaceEnding(KubernetesClientException e) {
    return !causes(e, "NamespaceTerminating").isEmpty();
  }

  /** The words of each PodDisruptionBudget that has refused an eviction. */
  static List<String> refusingBudgets(KubernetesClientException e) {
    return causes(e, "DisruptionBudget");
  }

  private static List<String> causes(KubernetesClientException e, String reason) {
    return Optional.ofNullable(e.getStatus()).map(status -> status.getDetails()).stream()
        .flatMap(details -> details.getCauses().stream())
        .filter(cause -> reason.equals(cause.getReason()))
        .map(cause -> cause.getMessage())
        .toList();
  }
}
