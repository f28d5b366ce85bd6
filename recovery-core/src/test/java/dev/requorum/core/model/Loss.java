package dev.requorum.core.model;

import dev.requorum.core.sim.Sandbox;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How a cluster loses members at once.
 *
 * @param gone these lose their volume
 * @param broken these die and do not start again with the volume they have
 * @param behind these, among the survivors, missed the last writes
 */
public record Loss(int size, Set<Integer> gone, Set<Integer> broken, Set<Integer> behind) {

  public static final Loss TWO_VOLUMES = new Loss(3, Set.of(1, 2), Set.of(), Set.of());
  public static final Loss TWO_PROCESSES = new Loss(3, Set.of(), Set.of(1, 2), Set.of());

  /** For each survivor: the other two lose their volumes, or they crash. */
  public static List<Loss> ofTwoOutOfThree() {
    Set<Integer> none = Set.of();
    return Stream.of(Set.of(1, 2), Set.of(0, 2), Set.of(0, 1))
        .flatMap(two -> Stream.of(new Loss(3, two, none, none), new Loss(3, none, two, none)))
        .toList();
  }

  /** The operator of a healthy cluster that was written to, and then struck by this loss. */
  public Operator strike() {
    Operator operator = Operator.ofSteady(size);
    Sandbox world = operator.world();
    behind.forEach(world::breakProcess);
    world.write();
    world.write();
    operator.steps(2);
    hit(world);
    return operator;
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
