package dev.requorum.e2e.hunt;

import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.hunt.Step.Moment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What happens in a round. A seed gives the same plan each time. When things happen is up to the
 * machine.
 *
 * @param name of the round's namespace, and of the directory with what a failed round leaves
 * @param logged whether the cluster has a continuous log
 */
record Plan(
    String name,
    long seed,
    int size,
    String version,
    String strategy,
    List<Step> steps,
    boolean logged) {
  private static final String FIELDS =
      """
    size: %d, version: %s, storageSpec: {%s},
      recovery: {gracePeriod: 4s, coolDown: 1s, maxAttempts: 10, strategy: %s}""";
  private static final List<Moment> AFTER_A_LOSS =
      List.of(Moment.AT_ONCE, Moment.DETECTING, Moment.REBUILDING, Moment.SCALING_OUT);
  private static final List<Fault> URN =
      Stream.of(Fault.values()).flatMap(f -> Collections.nCopies(f.weight, f).stream()).toList();

  /** Without a continuous log. */
  Plan(String name, long seed, int size, String version, String strategy, List<Step> steps) {
    this(name, seed, size, version, strategy, steps, false);
  }

  /** Three to eight faults of any kind. Mostly, the disk of one member is spared. */
  static Plan chaos(long seed, Set<Fault> leftOut) {
    Draw draw = new Draw(seed);
    int size = draw.oneIn(5) ? 5 : 3;
    String version = draw.version(3);
    String strategy = draw.strategy(4);
    int spared = draw.oneIn(10) ? -1 : draw.below(size);
    int count = 3 + draw.below(6);
    int loss = draw.oneIn(4) ? count : draw.below(count);
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Fault fault = i == loss ? Fault.MAJORITY_LOST : URN.get(draw.below(URN.size()));
      boolean lost = steps.stream().anyMatch(step -> step.fault() == Fault.MAJORITY_LOST);
      List<Integer> members = draw.members(fault.aim, size, spared);
      Moment moment = lost && !draw.oneIn(3) ? AFTER_A_LOSS.get(draw.below(4)) : Moment.AT_ONCE;
      steps.add(
          new Step(fault, members, moment, 5 + draw.below(40), 1 + draw.below(7), draw.below(3)));
    }
    steps.removeIf(step -> leftOut.contains(step.fault()));
    return new Plan("chaos-" + seed, seed, size, version, strategy, steps);
  }

  /**
   * All members but one are lost, which may be behind the others. In one of five plans there are
   * two members, of which neither can go on alone. Every third one is a power cut, and every fourth
   * one is {@link #logged(long)}.
   */
  static Plan history(long seed) {
    if (seed % 4 == 2) {
      return logged(seed);
    }
    Draw draw = new Draw(seed);
    int size = draw.oneIn(5) ? 2 : 3;
    int survivor = draw.below(size);
    List<Integer> lost = IntStream.range(0, size).filter(o -> o != survivor).boxed().toList();
    List<Step> steps = new ArrayList<>();
    Moment moment = Moment.AT_ONCE;
    if (size > 2 && !draw.oneIn(3)) {
      steps.add(Step.lasting(Fault.CUT, List.of(survivor), Moment.AT_ONCE));
      moment = draw.oneIn(2) ? Moment.SEEN : Moment.WRITTEN;
    }
    Fault loss = draw.oneIn(2) ? Fault.MAJORITY_LOST : Fault.HOLD_DOWN;
    steps.add(Step.lasting(seed % 3 == 1 ? Fault.POWER_CUT : loss, lost, moment));
    return new Plan("history-" + seed, seed, size, draw.version(4), draw.strategy(3), steps);
  }

  /**
   * A cluster with a continuous log loses all disks, or in turn all but that of a member that was
   * cut off. In half of the plans the log's pod has died before, so that writes are lost. Half of
   * them lose all disks again, as soon as the log goes on.
   */
  private static Plan logged(long seed) {
    Draw draw = new Draw(seed);
    int survivor = draw.below(3);
    boolean survives = seed % 8 == 6;
    List<Step> steps = new ArrayList<>();
    if (survives) {
      steps.add(Step.lasting(Fault.CUT, List.of(survivor), Moment.AT_ONCE));
    }
    if (draw.oneIn(2)) {
      steps.add(Step.lasting(Fault.LOG_DOWN, List.of(), Moment.SEEN));
    }
    List<Integer> lost =
        IntStream.range(0, 3).filter(o -> !survives || o != survivor).boxed().toList();
    steps.add(
        Step.lasting(
            survives ? Fault.MAJORITY_LOST : Fault.ALL_DISKS_LOST,
            lost,
            draw.oneIn(2) ? Moment.SEEN : Moment.WRITTEN));
    if (seed % 16 > 8) {
      steps.add(new Step(Fault.ALL_DISKS_LOST, List.of(0, 1, 2), Moment.LOGGED_AGAIN, 0, 0, 0));
    }
    return new Plan("history-" + seed, seed, 3, draw.version(4), "Restore", steps, true);
  }

  /** The spec of its cluster. */
  String fields() {
    boolean limited = steps.stream().anyMatch(step -> step.fault() == Fault.DISKS_FULL);
    String storage = limited ? "storageClassName: local, volumeSizeRequest: 320Mi" : "";
    // A log cannot begin if etcd compacts the revision of its backup before its pod runs.
    String compaction = logged ? ", etcdOptions: null, compaction: {keep: 10m}" : "";
    return FIELDS.formatted(size, version, storage, strategy) + compaction;
  }

  /** Where a round leaves what explains its failure. */
  Path bundle() {
    return Path.of("target", "bundle", name).toAbsolutePath();
  }

  @Override
  public String toString() {
    return "%s: %d members of etcd %s, %s".formatted(name, size, version, strategy)
        + (logged ? ", with a continuous log" : "")
        + steps.stream().map(step -> "\n  " + step).collect(Collectors.joining());
  }

  private record Draw(Random random) {
    Draw(long seed) {
      // Random alone gives neighbours among seeds similar numbers.
      this(new Random(seed * 0x9E3779B97F4A7C15L));
    }

    int below(int bound) {
      return random.nextInt(bound);
    }

    boolean oneIn(int many) {
      return below(many) == 0;
    }

    String version(int olderOneIn) {
      return oneIn(olderOneIn) ? "3.5.36" : TestCluster.VERSION;
    }

    String strategy(int forcedOneIn) {
      return oneIn(forcedOneIn) ? "ForceNewCluster" : "Restore";
    }

    List<Integer> members(Fault.Aim aim, int size, int spared) {
      List<Integer> some = new ArrayList<>(IntStream.range(0, size).boxed().toList());
      Collections.shuffle(some, random);
      if (aim == Fault.Aim.DISK || aim == Fault.Aim.MAJORITY_OF_DISKS) {
        some.removeIf(ordinal -> ordinal == spared);
      }
      int majority = size / 2 + 1;
      int count =
          switch (aim) {
            case NOBODY -> 0;
            case ANY -> 1 + below(size);
            case MINORITY -> 1 + below(majority - 1);
            case DISK -> 1;
            case MAJORITY_OF_DISKS -> majority + below(some.size() - majority + 1);
          };
      return some.stream().limit(count).sorted().toList();
    }
  }
}
