package dev.requorum.ports;

import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * Identifies an etcd cluster by the namespace and name that its {@code EtcdCluster}, StatefulSet
 * and Service share.
 */
public record ClusterRef(String namespace, String name) implements Comparable<ClusterRef> {

  /** The default DNS domain of a Kubernetes cluster. */
  public static final String DEFAULT_DOMAIN = "cluster.local";

  private static final Pattern ORDINAL = Pattern.compile("0|[1-9][0-9]{0,8}");

  public ClusterRef {
    if (namespace.isBlank()) {
      throw new IllegalArgumentException("namespace must not be blank");
    }
    if (name.isBlank()) {
      throw new IllegalArgumentException("name must not be blank");
    }
  }

  /** Returns the name of the pod and the etcd member with this ordinal. */
  public String memberName(int ordinal) {
    return name + "-" + ordinal;
  }

  /** Returns the host name that identifies a member over TLS, in any domain. */
  public String hostOf(String memberName) {
    return hostOf(memberName, DEFAULT_DOMAIN);
  }

  /**
   * Returns the DNS name of a member's pod in the headless Service.
   *
   * @param domain of the Kubernetes cluster
   */
  public String hostOf(String memberName, String domain) {
    return String.join(".", memberName, name, namespace, "svc", domain);
  }

  /** Returns the ordinal in a member or pod name; empty if the name is not from this cluster. */
  public OptionalInt ordinalOf(String memberName) {
    String prefix = name + "-";
    if (!memberName.startsWith(prefix)) {
      return OptionalInt.empty();
    }
    String digits = memberName.substring(prefix.length());
    return ORDINAL.matcher(digits).matches()
        ? OptionalInt.of(Integer.parseInt(digits))
        : OptionalInt.empty();
  }

  @Override
  public int compareTo(ClusterRef other) {
    int byNamespace = namespace.compareTo(other.namespace);
    return byNamespace != 0 ? byNamespace : name.compareTo(other.name);
  }

  /** {@code namespace/name}. */
  @Override
  public String toString() {
    return namespace + "/" + name;
  }
}
