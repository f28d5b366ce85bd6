package dev.requorum.core.bootstrap;

import dev.requorum.ports.Reason;
import dev.requorum.ports.bootstrap.BootstrapAct;
import java.util.List;

/**
 * What to do next about the data of a new cluster.
 *
 * @param acts to be done in this order, before anything else
 */
public record BootstrapStep(List<BootstrapAct> acts, Next next) {

  public BootstrapStep {
    acts = List.copyOf(acts);
  }

  /** What follows the acts. */
  public sealed interface Next {}

  /** The members may start. A claim that is still reserved counts as new. */
  public record Start() implements Next {}

  /**
   * No member may start yet. The reason and the message have to be stored in the status.
   *
   * @param stuck whether a human has to correct something
   */
  public record Hold(Reason reason, String message, boolean stuck) implements Next {

    /** Whether the cluster does not get the data that its manifest names. */
    public boolean isWarning() {
      return reason != Reason.BOOTSTRAPPING && reason != Reason.DATA_RESTORED;
    }
  }
}
