package dev.requorum.core.sim;

import dev.requorum.core.Decision;
import dev.requorum.ports.Reason;

record RightFirstData(World world) implements Invariant {
  static final String PROMISE =
      "A new cluster starts with the data that its manifest names and destroys none. On former volumes, it replaces no member and compares their data";

  void startsOnFormerVolumes(Decision decision) {
    forbid(
        decision.reason() == Reason.MEMBER_REPLACED,
        "no volume is lost, but: %s",
        decision.message());
    forbid(
        decision.reason() == Reason.AS_DESIRED
            && world.record().attempts() == 0
            && world.kube.olderThanSet.size() > 1
            && world.record().hashCheck().filter(check -> check.times() > 0).isEmpty(),
        "all is well, although former data was not compared");
  }
}
