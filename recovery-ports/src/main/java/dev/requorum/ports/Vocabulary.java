package dev.requorum.ports;

/**
 * The words by which messages refer to the resource that describes a cluster. An operator with a
 * resource of its own gives its own words. Keep them short: a message should fit in 250 characters.
 *
 * @param kind the kind of the resource, such as {@code EtcdCluster}
 * @param approval how a human approves a plan, in the imperative. The hash of the plan follows it
 *     directly
 * @param settings the prefix of {@code mode}, {@code strategy}, {@code maxAttempts} and {@code
 *     coolDown}, such as {@code spec.recovery.}
 */
public record Vocabulary(String kind, String approval, String settings) {

  /** The words of Requorum's own operator. */
  public static final Vocabulary ETCD_CLUSTER =
      new Vocabulary(
          "EtcdCluster",
          "annotate the EtcdCluster with " + RecoveryWish.APPROVED_BY + "=",
          "spec.recovery.");
}
