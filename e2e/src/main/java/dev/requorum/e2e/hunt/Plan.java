package dev.requorum.e2e.hunt;

import dev.requorum.e2e.hunt.Step.Moment;
import dev.requorum.e2e.scenario.TestCluster;
import dev.requorum.ports.record.Strategy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What happens in a round. A seed gives the same plan each time. When things happen is up to the
 * machine.
 *
 * @param name of the round's namespace, and of the directory with what a failed round leaves
 * @param quiet whether clients write only before the first fault
 * @param end what is awaited before all faults are over
 * @param limit the longest that the cluster may take to recover after that
 */
record Plan(
    String name,
    long seed,
    int size,
    String version,
    Strategy strategy,
    boolean quiet,
    List<Step> steps,
    Moment end,
    Duration limit) {

  /** Generous: a rebuild takes about half a minute. */
  private static final Duration LIMIT = Duration.ofMinutes(6);

  private static final String VERSION = TestCluster.VERSION;
  private static final String OLDER_VERSION = "3.5.36";
  private static final String FIELDS =
      """
    size: %d, version: %s, storageSpec: {%s},
      recovery: {gracePeriod: 4s, coolDown: 1s, maxAttempts: 10, strategy: %s}""";

  /** Three to eight faults of any kind. Mostly, the disk of one member is spared. */
  static Plan chaos(long seed) {
    Draw draw = new Draw(seed);
    int size = draw.oneIn(5) ? 5 : 3;
    String version = draw.oneIn(3) ? OLDER_VERSION : VERSION;
    Strategy strategy = draw.oneIn(4) ? Strategy.FORCE_NEW_CLUSTER : Strategy.RESTORE;
    List<Step> steps = draw.steps(size);
    return new Plan(
        "chaos-" + seed, seed, size, version, strategy, false, steps, Moment.AT_ONCE, LIMIT);
  }

  /**
   * All members but one are lost, which may be behind the others. In one of five plans there are
   * two members, of which neither can go on alone.
   */
  static Plan history(long seed) {
    Draw draw = new Draw(seed);
    int size = draw.oneIn(5) ? 2 : 3;
    int survivor = draw.random.nextInt(size);
    List<Integer> lost = IntStream.range(0, size).filter(o -> o != survivor).boxed().toList();
    List<Step> steps = new ArrayList<>();
    Moment moment = Moment.AT_ONCE;
    if (size > 2 && !draw.oneIn(3)) {
      steps.add(Step.lasting(Fault.CUT, List.of(survivor), Moment.AT_ONCE));
      moment = draw.oneIn(2) ? Moment.SEEN : Moment.WRITTEN;
    }
    steps.add(Step.lasting(draw.oneIn(2) ? Fault.MAJORITY_LOST : Fault.HOLD_DOWN, lost, moment));
    String version = draw.oneIn(4) ? OLDER_VERSION : VERSION;
    Strategy strategy = draw.oneIn(3) ? Strategy.FORCE_NEW_CLUSTER : Strategy.RESTORE;
    return new Plan(
        "history-" + seed, seed, size, version, strategy, false, steps, Moment.SCALING_OUT, LIMIT);
  }

  /** A cluster of three loses its quorum. Nobody writes, and the operator dies so many times. */
  static Plan recovery(String name, RecoveryKind kind, int deaths) {
    Duration limit = LIMIT.plusMinutes(2L * deaths);
    return new Plan(
        name, 1, 3, VERSION, kind.strategy, true, List.of(kind.loss), Moment.SCALING_OUT, limit);
  }

  /** The same without these faults. */
  Plan without(List<Fault> faults) {
    List<Step> left = steps.stream().filter(step -> !faults.contains(step.fault())).toList();
    return new Plan(name, seed, size, version, strategy, quiet, left, end, limit);
  }

  /** The spec of its cluster. */
  String fields() {
    boolean limited = steps.stream().anyMatch(step -> step.fault() == Fault.DISKS_FULL);
    String storage = limited ? "storageClassName: local, volumeSizeRequest: 320Mi" : "";
    return FIELDS.formatted(size, version, storage, strategy.word());
  }

  /** Where a round leaves what explains its failure. */
  Path bundle() {
    return Path.of("target", "bundle", name).toAbsolutePath();
  }

  @Override
  public String toString() {
    return "%s: %d members of etcd %s, %s".formatted(name, size, version, strategy.word())
        + steps.stream().map(step -> "\n  " + step).collect(Collectors.joining());
  }

  private static final class Draw {
    private static final List<Moment> AFTER_A_LOSS =
        List.of(Moment.AT_ONCE, Moment.DETECTING, Moment.REBUILDING, Moment.SCALING_OUT);

    private final Random random;

    private Draw(long seed) {
      // Random alone gives neighbours among seeds similar numbers.
      random = new Random(seed * 0x9E3779B97F4A7C15L);
    }

    private boolean oneIn(int many) {
      return random.nextInt(many) == 0;
    }

    private List<Step> steps(int size) {
      Optional<Integer> spared = oneIn(10) ? Optional.empty() : Optional.of(random.nextInt(size));
      int count = 3 + random.nextInt(6);
      int loss = oneIn(4) ? count : random.nextInt(count);
      List<Step> steps = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        Fault fault = i == loss ? Fault.MAJORITY_LOST : fault();
        boolean lost = steps.stream().anyMatch(step -> step.fault() == Fault.MAJORITY_LOST);
        steps.add(
            new Step(
                fault,
                members(fault.aim, size, spared),
                lost && !oneIn(3) ? AFTER_A_LOSS.get(random.nextInt(4)) : Moment.AT_ONCE,
                5 + random.nextInt(40),
                Duration.ofSeconds(1 + random.nextInt(7)),
                random.nextInt(3)));
      }
      return steps;
    }

    private Fault fault() {
      List<Fault> urn =
          Arrays.stream(Fault.values())
              .flatMap(fault -> Collections.nCopies(fault.weight, fault).stream())
              .toList();
      return urn.get(random.nextInt(urn.size()));
    }

    private List<Integer> members(Fault.Aim aim, int size, Optional<Integer> spared) {
      List<Integer> all = new ArrayList<>(IntStream.range(0, size).boxed().toList());
      Collections.shuffle(all, random);
      List<Integer> disks = all.stream().filter(o -> !spared.equals(Optional.of(o))).toList();
      int majority = size / 2 + 1;
      return switch (aim) {
        case NOBODY -> List.of();
        case ANY -> first(all, 1 + random.nextInt(size));
        case MINORITY -> first(all, 1 + random.nextInt(majority - 1));
        case DISK -> first(disks, 1);
        case MAJORITY_OF_DISKS ->
            first(disks, majority + random.nextInt(disks.size() - majority + 1));
      };
    }

    private static List<Integer> first(List<Integer> members, int count) {
      return members.stream().limit(count).sorted().toList();
    }
  }
}
