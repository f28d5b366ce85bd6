package dev.requorum.e2e.hunt;

import com.google.common.io.MoreFiles;
import dev.requorum.e2e.scenario.HeldDown;
import dev.requorum.e2e.scenario.LocalOperator;
import dev.requorum.e2e.scenario.TestCluster;
import dev.requorum.e2e.scenario.TestMember;
import dev.requorum.e2e.surroundings.ApiTrouble;
import dev.requorum.e2e.world.Link;
import dev.requorum.e2e.world.Party;
import dev.requorum.e2e.world.World;
import dev.requorum.e2e.world.WorldException;
import dev.requorum.e2e.world.WorldPod;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** One {@link Fault} as it strikes members or the operator, until it is ended. */
final class Strike {
  /** The heartbeats of three members take most of it. */
  private static final int SLOW_LINE_KILOBITS = 48;

  /** Of the order of an election timeout. */
  private static final Duration SLOW_SYNC = Duration.ofMillis(400);

  private final Arena arena;
  private final TestCluster cluster;
  private final World world;
  private final List<TestMember> members;
  private final List<WorldPod> pods;
  private final List<Runnable> ends = new ArrayList<>();

  Strike(Arena arena, List<Integer> ordinals) {
    this.arena = arena;
    cluster = arena.cluster();
    world = cluster.site().world();
    members = cluster.members(ordinals);
    pods = members.stream().map(TestMember::local).toList();
  }

  void end() {
    while (!ends.isEmpty()) {
      try {
        ends.remove(0).run();
      } catch (WorldException gone) {
        // What has ended meanwhile is free of the fault, too.
      }
    }
  }

  private <T> void untilTheEnd(List<T> targets, Consumer<T> begin, Consumer<T> end) {
    for (T target : targets) {
      ends.add(() -> end.accept(target));
      begin.accept(target);
    }
  }

  private void noteEndOfProcesses() {
    members.forEach(member -> arena.endedAt().put(member.name(), System.nanoTime()));
  }

  void kill() {
    noteEndOfProcesses();
    pods.forEach(WorldPod::kill);
  }

  void holdDown() {
    noteEndOfProcesses();
    untilTheEnd(pods, WorldPod::hold, WorldPod::release);
    cluster.await(members + " are down", () -> pods.stream().allMatch(p -> p.process().isEmpty()));
  }

  void pause() {
    untilTheEnd(pods, WorldPod::pause, WorldPod::resume);
  }

  void loseDisks() {
    List<String> before = claims();
    loseDisksAgainAndAgain();
    cluster.await(members + " lose their volumes", () -> Collections.disjoint(before, claims()));
    end();
  }

  private List<String> claims() {
    return members.stream().flatMap(member -> Arena.claimUid(member).stream()).toList();
  }

  void loseDisksAgainAndAgain() {
    noteEndOfProcesses();
    ends.add(HeldDown.of(cluster, members.stream().map(TestMember::ordinal).toList())::close);
  }

  void emptyDisks() {
    arena.lastKnown().stream()
        .filter(known -> members.stream().map(TestMember::name).anyMatch(known.name::equals))
        .forEach(known -> arena.emptied().add(known.memberId));
    try {
      holdDown();
      for (TestMember member : members) {
        MoreFiles.deleteDirectoryContents(member.disk());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      end();
    }
  }

  void fillDisks() {
    for (TestMember member : members) {
      Path filler = member.disk().resolve("filler");
      if (filler.getParent().toFile().getUsableSpace() > 1L << 30) {
        throw new IllegalStateException(filler.getParent() + " is not limited");
      }
      ends.add(() -> filler.toFile().delete());
      try (OutputStream out = Files.newOutputStream(filler)) {
        while (true) {
          out.write(new byte[1 << 20]);
        }
      } catch (IOException full) {
        // As intended. The last block took all the room that was left.
      }
    }
  }

  void cut() {
    cutFrom(others(), world::cut, world::heal);
  }

  void cutOneWay() {
    cutFrom(others(), world::cutOneWay, world::healOneWay);
  }

  void cutFromOperator() {
    cutFrom(List.of(LocalOperator.party(cluster.namespace())), world::cut, world::heal);
  }

  private List<Party> others() {
    return cluster.members().stream()
        .filter(member -> !members.contains(member))
        .map(member -> member.local().party())
        .toList();
  }

  private void cutFrom(
      List<Party> others, BiConsumer<Party, Party> cut, BiConsumer<Party, Party> heal) {
    for (Party far : others) {
      untilTheEnd(pods, pod -> cut.accept(pod.party(), far), pod -> heal.accept(pod.party(), far));
    }
  }

  void slowLines() {
    for (WorldPod pod : pods) {
      untilTheEnd(world.links(pod.party()), line -> line.slow(SLOW_LINE_KILOBITS), Link::mend);
    }
  }

  void slowDisks() {
    pods.forEach(pod -> pod.slowDisk(SLOW_SYNC).ifPresent(disk -> ends.add(disk::mend)));
  }

  void killOperator() {
    ends.add(arena.surroundings().operator()::start);
    arena.surroundings().operator().kill();
  }

  void moveClock(int seconds) {
    ends.add(() -> arena.surroundings().moveClock(0));
    arena.surroundings().moveClock(seconds);
  }

  void troubleApi(ApiTrouble trouble) {
    ends.add(() -> arena.surroundings().proxy().give(ApiTrouble.NONE));
    arena.surroundings().proxy().give(trouble);
  }

  void stallWatches() {
    ends.add(() -> arena.surroundings().proxy().stallWatches(false));
    arena.surroundings().proxy().stallWatches(true);
  }
}
