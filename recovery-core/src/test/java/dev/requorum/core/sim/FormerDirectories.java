package dev.requorum.core.sim;

import dev.requorum.core.upkeep.CalmVolumes;
import dev.requorum.core.upkeep.CalmVolumes.FormerDirectory;
import dev.requorum.ports.kubernetes.VolumeMark;
import java.util.List;

/**
 * Marks claims and removes directories as {@link CalmVolumes} decides. The Job that removes one
 * takes no time.
 */
record FormerDirectories(World world, OperatorProcess operator, CalmVolumes calm) {

  void tend() {
    List<VolumeMark> due = calm.dueMarks("uid");
    if (due.isEmpty()) {
      calm.givenUp().findFirst().ifPresent(this::giveUp);
    } else {
      mark(due);
    }
  }

  private void giveUp(FormerDirectory former) {
    world
        .kube
        .claim(former.volume().member())
        .filter(claim -> claim.uid.equals(former.volume().uid()) && !calm.isInUse(former))
        .ifPresent(claim -> remove(former, claim));
    mark(List.of(former.forgotten()));
  }

  private void remove(FormerDirectory former, Claim claim) {
    world.report.count("former directories removed");
    world.report.detail("%s is removed", former);
    world.checks.lastCopy.removes(former, claim);
    claim.directories.remove(former.name().orElse(""));
  }

  private void mark(List<VolumeMark> marks) {
    new KubePorts(world, world.kube, operator)
        .mark(World.CLUSTER, marks, calm.turn().observation().workload().versions());
  }
}
