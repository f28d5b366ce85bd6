package dev.requorum.core.sim;

import dev.requorum.ports.kubernetes.OrdinalWindow;
import java.util.HashMap;
import java.util.Map;

final class OneCopyIsForced implements Invariant {
  static final String PROMISE =
      "A rebuild has one survivor. Only that member starts with --force-new-cluster, and only on a copy of its data";

  private final Map<String, String> survivorsByIncident = new HashMap<>();
  private final World world;

  OneCopyIsForced(World world) {
    this.world = world;
  }

  @Override
  public World world() {
    return world;
  }

  void resizes(OrdinalWindow to) {
    boolean manyArmed = world.kube.template.forceFlag() && to.replicas() > 1;
    forbid(manyArmed, "more than one member is armed: %s", to);
  }

  /** A member starts with the flag, and is about to drop the others. */
  void forces(String pod, String incident, DataDir data) {
    world.report.count("members forced");
    mustBeTheOnlySurvivor(incident, pod);
    forbid(!data.copied, "%s was forced on its original data", pod);
  }

  void mustBeTheOnlySurvivor(String incident, String name) {
    String first = survivorsByIncident.computeIfAbsent(incident, any -> name);
    forbid(!first.equals(name), "%s and %s are survivors of one incident", first, name);
  }
}
