package dev.requorum.ports.bootstrap;

/**
 * The claims and the pod of one cluster whose members have never started. The pod restores data on
 * the claim of one member. Methods throw if a request fails or is refused.
 */
public interface FirstData {

  /** Changes nothing. */
  BootstrapView observe();

  /**
   * Acts on the objects as {@link #observe} saw them last. It changes no claim that has been
   * changed or replaced since.
   */
  void perform(BootstrapAct act);
}
