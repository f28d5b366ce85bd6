package dev.requorum.ports.keys;

import java.time.Instant;
import java.util.Optional;

/**
 * The pod of a restore of keys.
 *
 * @param timeline that of the cluster when the pod was created
 */
public record KeyPod(String uid, Instant createdAt, String timeline, State state) {

  public sealed interface State {}

  /**
   * @param trouble what Kubernetes reports as being in the way
   */
  public record Starting(Optional<String> trouble) implements State {}

  /**
   * @param trouble why it could not be asked
   */
  public record Reading(Optional<String> trouble) implements State {}

  public record Planned(KeyReport report) implements State {}

  /** Another pod may get further. */
  public record Died(String why) implements State {}

  /** Another pod would find the same. */
  public record Refused(String why) implements State {}
}
