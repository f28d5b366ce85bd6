package dev.requorum.ports;

/**
 * Thrown if the result of a call is unknown because the network, the API server or etcd failed. The
 * action may have happened, so the caller observes again before it decides anything. Adapters
 * translate their library's exceptions into this one, once.
 */
public class PortFailure extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /**
   * @param what the call, in words ("write ConfigMap demo-state")
   */
  public PortFailure(String what, Throwable cause) {
    super(what + ": " + cause.getMessage(), cause);
  }

  public PortFailure(String what, String why) {
    super(what + ": " + why);
  }

  /** Never null, unlike the messages of other exceptions. */
  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }
}
