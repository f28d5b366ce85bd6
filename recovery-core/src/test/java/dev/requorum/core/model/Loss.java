package dev.requorum.core.model;

import dev.requorum.core.sim.Sandbox;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * How a cluster loses members at once.
 *
 * @param gone these lose their volume
 * @param broken these die and do not start again with the volume they have
 * @param behind these, among the survivors, missed the last writes
 */
public record Loss(int size, Set<Integer> gone, Set<Integer> broken, Set<Integer> behind) {

  /** A healthy, operated cluster that was written to, and then struck by this loss. */
  public Sandbox strike() {
    Sandbox world = Sandbox.of(size);
    Operator operator = new Operator(world);
    operator.untilSteady();
    behind.forEach(world::breakProcess);
    world.write();
    world.write();
    operator.steps(2);
    hit(world);
    return world;
  }

  /** Strikes a world as it is. */
  public void hit(Sandbox world) {
    gone.forEach(world::loseVolume);
    broken.forEach(world::breakProcess);
    behind.forEach(world::mendProcess);
    world.tick();
  }

  /** The ordinals that are left. */
  public List<Integer> survivors() {
    return IntStream.range(0, size)
        .filter(one -> !gone.contains(one) && !broken.contains(one))
        .boxed()
        .toList();
  }
}
