package dev.requorum.operator.objects;

import dev.requorum.ports.Reason;
import java.util.Optional;

/** The result of creating or changing the objects of a cluster. */
public sealed interface Ensured {

  /** The objects are as the manifest asks, or are left alone while the cluster is rebuilt. */
  record Done(Optional<String> urls) implements Ensured {
    public Done() {
      this(Optional.empty());
    }
  }

  /** Another client changed an object at the same time. Try again at once. */
  record Overtaken() implements Ensured {}

  /** No member may start yet. Look again soon. */
  record Waiting(String why) implements Ensured {}

  /** No object was changed. The message names the cause and what to do. */
  record LeftAlone(Reason reason, String why) implements Ensured {}

  /** The API server refused an object. The message names it and quotes the API server. */
  record Rejected(String why) implements Ensured {}

  /** Which URLs clients can use while the cluster moves to TLS; otherwise empty. */
  default Optional<String> urls() {
    return Optional.empty();
  }

  default Optional<Refusal> refusal() {
    if (this instanceof LeftAlone left) {
      return Optional.of(new Refusal(left.reason(), left.why()));
    }
    return this instanceof Rejected rejected
        ? Optional.of(new Refusal(Reason.ACT_REFUSED, rejected.why()))
        : Optional.empty();
  }
}
