package dev.requorum.core.sim;

import dev.requorum.core.backup.BackupCondition;
import dev.requorum.core.backup.BackupGoal;
import dev.requorum.ports.Fact;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Plays a {@link Story} on a healthy cluster that has data, and whose operator reads disks. Unlike
 * in {@link CalmEnd}, nothing is healed at its end. Three kinds of comments have a meaning:
 *
 * <ul>
 *   <li>{@code # Shown: REASON} takes turns until the operator shows the reason. The events after
 *       it are the advice.
 *   <li>{@code # Lasts: REASON} does the same, and the reason must then stay for a while.
 *   <li>{@code # Ends: ENDING} is the last line. It takes turns until the cluster is whole and none
 *       of these reasons is shown.
 * </ul>
 */
final class AdviceStory {
  private static final String SHOWN = "# Shown: ";
  private static final String LASTS = "# Lasts: ";
  private static final String ENDS = "# Ends: ";
  private static final int TURNS = 300;
  private static final int TURNS_THAT_IT_LASTS = 40;

  private final World world;
  private final List<String> head;
  private final Set<String> met = new HashSet<>();

  private AdviceStory(List<String> lines, Report report) {
    Story story = Story.read(lines);
    world = new World(story.setup(), story.seed(), report);
    head = story.lines().subList(0, 2);
  }

  static Report play(List<String> lines, boolean tells) {
    Report report = new Report(tells);
    AdviceStory story = new AdviceStory(lines, report);
    story.begin();
    story.world.forbid(!lines.get(lines.size() - 1).startsWith(ENDS), "the story has no ending");
    lines.stream()
        .dropWhile(line -> !line.startsWith("setup "))
        .skip(1)
        .takeWhile(line -> !report.failed())
        .forEachOrdered(story::playLine);
    return report;
  }

  /** The same story without the events that follow its first reason. */
  static List<String> withoutAdvice(List<String> lines) {
    List<String> kept = new ArrayList<>();
    boolean advised = false;
    for (String line : lines) {
      advised |= line.startsWith(SHOWN) || line.startsWith(LASTS);
      if (!advised || line.startsWith("#")) {
        kept.add(line);
      }
    }
    return kept;
  }

  private void begin() {
    world.readsDisks = true;
    Simulator.begin(world, world.operator(0));
    world.forbid(!world.write(), "the new cluster takes no write");
    world.operator(0).step();
  }

  private void playLine(String line) {
    world.report.tell("%s", line);
    if (line.startsWith(SHOWN)) {
      awaitShown(line.substring(SHOWN.length()));
    } else if (line.startsWith(LASTS)) {
      awaitLasting(line.substring(LASTS.length()));
    } else if (line.startsWith(ENDS)) {
      awaitEnding(line.substring(ENDS.length()));
    } else {
      Story part = Story.read(Stream.concat(head.stream(), Stream.of(line)).toList());
      part.events().forEach(event -> event.happenTo(world));
    }
  }

  private void awaitShown(String reason) {
    met.add(reason);
    BooleanSupplier shown =
        () ->
            shows(reason)
                || world.records.announced.values().stream()
                    .anyMatch(one -> one.reason().word().equals(reason));
    world.forbid(!turnUntil(shown), "%s was never shown", reason);
  }

  /** A container that crashes runs in between, so not each look shows the same. */
  private void awaitLasting(String reason) {
    awaitShown(reason);
    int shown = 0;
    for (int turn = 0; turn < TURNS_THAT_IT_LASTS; turn++) {
      world.operator(0).orSuccessor().step();
      shown += shows(reason) ? 1 : 0;
    }
    world.forbid(2 * shown < TURNS_THAT_IT_LASTS, "%s did not last", reason);
  }

  private void awaitEnding(String expected) {
    world.forbid(met.isEmpty(), "the story has no reason");
    world.forbid(
        !turnUntil(this::isWell), "never ended well: %s", world.operator(0).last.message());
    world.forbid(!world.write(), "the cluster takes no write");
    world.forbid(!ending().equals(expected), "it ends %s", ending());
  }

  private boolean isWell() {
    return world.isWhole()
        && world.record().ongoing().isEmpty()
        && world.operator(0).last.reason() == Reason.AS_DESIRED
        && world.claimedData().noneMatch(data -> data.corrupt)
        && world.backsUp == world.checks.backups.backedUp
        && met.stream().noneMatch(this::shows);
  }

  /** {@link DurabilityChecks} sees to it that only a rebuild loses a write. */
  private String ending() {
    List<Epoch> rebuilt = world.lives.rebuilt();
    if (rebuilt.isEmpty()) {
      return "without a rebuild";
    }
    if (!rebuilt.stream().allMatch(this::isReported)) {
      return "with a rebuild that nobody was told of";
    }
    return rebuilt.stream().allMatch(epoch -> epoch.lostWrites == 0)
        ? "rebuilt, with all writes"
        : "rebuilt, with a reported loss";
  }

  private boolean isReported(Epoch epoch) {
    return world
        .record()
        .incidents()
        .anyMatch(one -> epoch.isOf(one.id()) && one.dataLoss().isPresent());
  }

  private boolean turnUntil(BooleanSupplier reached) {
    for (int turn = 0; turn < TURNS && !world.report.failed(); turn++) {
      world.operator(0).orSuccessor().step();
      if (reached.getAsBoolean()) {
        return true;
      }
    }
    return false;
  }

  /** Whether the status would have this reason now. */
  private boolean shows(String reason) {
    List<Reason> all = new ArrayList<>(List.of(world.operator(0).last.reason()));
    world.record().ongoing().map(Incident::reason).ifPresent(all::add);
    world.unacknowledged().forEach(any -> all.add(Reason.POSSIBLE_DATA_LOSS));
    world.versions.said.ifPresent(any -> all.add(Reason.DOWNGRADING));
    if (world.backsUp) {
      all.add(BackupCondition.of(backups(), world.buckets.record, world.now()).reason());
    }
    return all.stream().map(Reason::word).anyMatch(reason::equals);
  }

  private BackupGoal backups() {
    return new BackupGoal(
        World.CLUSTER,
        "uid",
        Instant.EPOCH,
        Upkeep.EVERY,
        Upkeep.EVERY.multipliedBy(2),
        Fact.known(world.buckets.current));
  }
}
