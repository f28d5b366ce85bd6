package dev.requorum.ports;

/**
 * The result of an action on a port. A refusal is an expected answer, not an error: the
 * precondition no longer held, or etcd or Kubernetes rejected the action. A refused action changes
 * nothing.
 */
public sealed interface Outcome {

  /** The action was carried out, now or earlier. */
  record Done() implements Outcome {}

  /** Nothing was changed. {@code why} is a sentence for a human. */
  record Refused(String why) implements Outcome {}

  static Outcome done() {
    return new Done();
  }

  static Outcome refused(String why) {
    return new Refused(why);
  }

  default boolean isDone() {
    return this instanceof Done;
  }
}
