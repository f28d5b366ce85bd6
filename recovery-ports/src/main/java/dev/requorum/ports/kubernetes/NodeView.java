package dev.requorum.ports.kubernetes;

/**
 * A node that exists.
 *
 * @param reporting its Ready condition is True or False; not Unknown, which means that its kubelet
 *     fell silent
 * @param outOfService its kubelet fell silent, and it carries the taint {@code
 *     node.kubernetes.io/out-of-service}: a human confirms that it is off
 */
public record NodeView(String name, boolean reporting, boolean outOfService) {

  public NodeView {
    if (reporting && outOfService) {
      throw new IllegalArgumentException(name + " cannot report and be out of service");
    }
  }

  /** Whether the node stopped reporting and is not confirmed off, so its pods may still run. */
  public boolean isSilent() {
    return !reporting && !outOfService;
  }
}
