package dev.requorum.ports.bootstrap;

/** A change of the claim or the pod in a {@link BootstrapView}. */
public enum BootstrapAct {
  /** Creates it, reserved. */
  CREATE_CLAIM,
  RESERVE_CLAIM,
  DELETE_CLAIM,
  /** Names the restored directory on all claims, which ends the reservation. */
  MARK_RESTORED,
  /** Names the next try on the claim, which gives up all earlier ones, and then creates its pod. */
  CREATE_POD,
  DELETE_POD
}
