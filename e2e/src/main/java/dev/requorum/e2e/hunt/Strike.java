package dev.requorum.e2e.hunt;

import com.google.common.collect.Maps;
import dev.requorum.e2e.fixture.Damage;
import dev.requorum.e2e.fixture.DiskLoss;
import dev.requorum.e2e.fixture.LocalOperator;
import dev.requorum.e2e.fixture.TestCluster;
import dev.requorum.e2e.fixture.TestMember;
import dev.requorum.e2e.instrumented.ApiProxy.Trouble;
import dev.requorum.e2e.world.Command;
import dev.requorum.e2e.world.Party;
import dev.requorum.e2e.world.World;
import dev.requorum.e2e.world.WorldException;
import dev.requorum.e2e.world.WorldPod;
import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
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
  private final List<Runnable> ends = new ArrayList<>();

  Strike(Arena arena, List<Integer> ordinals) {
    this.arena = arena;
    cluster = arena.cluster;
    world = cluster.site().world();
    members = cluster.members(ordinals);
  }

  void begin(Fault fault) {
    switch (fault) {
      case KILL -> endProcesses(WorldPod::kill);
      case HOLD_DOWN -> holdDown();
      case PAUSE -> eachPod(pod -> lasts(pod::pause, pod::resume));
      case DISK_LOST -> loseDisks();
      case DISK_EMPTIED -> emptyDisks();
      case MAJORITY_LOST -> loseDisksAgainAndAgain();
      case POWER_CUT ->
          Damage.powerCut(cluster.members(), Maps.toMap(members, any -> Damage.ZEROED_PAGES));
      case ALL_DISKS_LOST -> DiskLoss.ofAll(cluster);
      case LOG_DOWN -> lasts(arena.log().pod()::hold, arena.log().pod()::release);
      case CUT -> others().forEach(this::cutFrom);
      case OPERATOR_CUT_OFF -> cutFrom(LocalOperator.party(cluster.namespace()));
      case OPERATOR_KILLED -> lasts(arena.operator::kill, arena.operator::start);
      case ONE_WAY ->
          others().forEach(to -> eachPod(p -> ends.add(world.cutOneWay(p.party(), to))));
      case SLOW_LINES -> eachPod(pod -> ends.add(pod.slowLink(SLOW_LINE_KILOBITS)));
      case SLOW_DISKS -> eachPod(pod -> ends.add(pod.slowDisk(SLOW_SYNC)));
      case DISKS_FULL -> members.forEach(member -> unlessGone(() -> fill(member.disk().toFile())));
      case CLOCK_AHEAD -> set(arena.files::moveClock, 90, 0);
      case CLOCK_BEHIND -> set(arena.files::moveClock, -90, 0);
      case API_ERRORS -> set(arena.proxy::give, Trouble.ERRORS, Trouble.NONE);
      case API_CONFLICTS -> set(arena.proxy::give, Trouble.CONFLICTS, Trouble.NONE);
      case WATCHES_STALLED -> set(arena.proxy::stallWatches, true, false);
    }
  }

  void end() {
    ends.forEach(this::unlessGone);
    ends.clear();
  }

  /** An earlier fault may have taken the pod or the volume. */
  private void unlessGone(Runnable act) {
    try {
      act.run();
    } catch (WorldException gone) {
      System.out.println(cluster.namespace() + ": nothing there: " + gone.getMessage());
    }
  }

  private void lasts(Runnable begin, Runnable end) {
    ends.add(end);
    begin.run();
  }

  private <T> void set(Consumer<T> setting, T now, T atTheEnd) {
    lasts(() -> setting.accept(now), () -> setting.accept(atTheEnd));
  }

  private void eachPod(Consumer<WorldPod> act) {
    members.forEach(member -> unlessGone(() -> act.accept(member.local())));
  }

  private void endProcesses(Consumer<WorldPod> how) {
    noteEndOfProcesses();
    eachPod(how);
  }

  private void noteEndOfProcesses() {
    members.forEach(member -> arena.endedAt.put(member.name(), System.nanoTime()));
  }

  private void holdDown() {
    endProcesses(pod -> lasts(pod::hold, pod::release));
    eachPod(pod -> cluster.await(pod.party() + " is down", () -> pod.process().isEmpty()));
  }

  private void loseDisks() {
    List<String> before = claims();
    loseDisksAgainAndAgain();
    cluster.await(members + " lose their volumes", () -> Collections.disjoint(before, claims()));
    end();
  }

  private List<String> claims() {
    return members.stream().flatMap(member -> Arena.claimUid(member).stream()).toList();
  }

  private void loseDisksAgainAndAgain() {
    noteEndOfProcesses();
    ends.add(DiskLoss.of(cluster, members.stream().map(TestMember::ordinal).toList())::close);
  }

  private void emptyDisks() {
    eachPod(WorldPod::restartLate);
    arena.lastKnown().stream()
        .filter(known -> members.stream().map(TestMember::name).anyMatch(known.name::equals))
        .forEach(known -> arena.emptied.add(known.memberId));
    holdDown();
    for (TestMember member : members) {
      unlessGone(() -> Command.run("find", member.disk().toString(), "-mindepth", "1", "-delete"));
    }
    end();
  }

  private void fill(File disk) {
    if (disk.getUsableSpace() > 1L << 30) {
      throw new IllegalStateException(disk + " is not limited");
    }
    File filler = new File(disk, "filler");
    lasts(() -> Command.succeeds("cat /dev/zero >" + filler), filler::delete);
  }

  private List<Party> others() {
    return cluster.members().stream()
        .filter(member -> !members.contains(member))
        .map(member -> member.local().party())
        .toList();
  }

  private void cutFrom(Party far) {
    eachPod(pod -> lasts(() -> world.cut(pod.party(), far), () -> world.heal(pod.party(), far)));
  }
}
