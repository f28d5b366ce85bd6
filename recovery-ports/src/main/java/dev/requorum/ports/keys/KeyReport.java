package dev.requorum.ports.keys;

/**
 * What the pod of a restore of keys says once it has a plan. It has no name of a key, and no value.
 */
public record KeyReport(KeyPlan plan, KeyProgress progress) {

  public boolean hasNoWriteLeft() {
    return progress.written() + progress.changedMeanwhile() == plan.keys().writes();
  }
}
