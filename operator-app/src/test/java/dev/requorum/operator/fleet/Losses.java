package dev.requorum.operator.fleet;

import dev.requorum.core.RecoveryPolicy;
import dev.requorum.operator.api.EtcdCluster;
import dev.requorum.operator.world.OperatorWorld;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Has clusters of a fleet lose their majority, and measures after how long that is recorded. */
final class Losses {

  private static final int FEW = 9;
  private static final int MANY = 50;
  private static final long LOOK_EVERY_MILLIS = RecoveryPolicy.defaults().calmInterval().toMillis();

  private final PlayedMembers members;
  private final int clusters;
  private final Deque<Integer> healthy;

  Losses(PlayedMembers members, int clusters) {

    this.members = members;
    this.clusters = clusters;
    List<Integer> all = new ArrayList<>(IntStream.range(0, clusters).boxed().toList());
    Collections.shuffle(all);
    this.healthy = new ArrayDeque<>(all);
  }

  /** One after the other, each at any moment between two looks of the operator. */
  void oneByOne() throws InterruptedException {
    List<Double> seenAfter = new ArrayList<>();
    for (int cluster : take(FEW)) {
      Thread.sleep(ThreadLocalRandom.current().nextLong(LOOK_EVERY_MILLIS));
      members.lose(cluster);
      seenAfter.addAll(seenAfter(List.of(cluster)));
    }
    Collections.sort(seenAfter);
    String what = clusters + " calm clusters: a loss among them is seen after (median)";
    CalmFleet.row(what, seenAfter.get(seenAfter.size() / 2), "s", 5, "never");
    CalmFleet.say("the losses were seen after %s s", seenAfter);
  }

  /** Members that do not answer should not delay what is seen of other clusters. */
  void manyAtOnce() {
    List<Integer> many = take(MANY);
    many.forEach(members::silence);
    CalmFleet.say("%d that lost power at once were seen after %s s", many.size(), seenAfter(many));
    List<Integer> more = take(FEW);
    more.forEach(members::lose);
    CalmFleet.say("others that were lost meanwhile were seen after %s s", seenAfter(more));
  }

  /** A new operator looks at all clusters. Until then it does not know which ones are calm. */
  void duringStart() {
    List<Integer> lost = take(FEW);
    lost.forEach(members::lose);
    CalmFleet.say("losses during a restart of the operator were seen after %s s", seenAfter(lost));
  }

  private List<Integer> take(int count) {
    return Stream.generate(healthy::pop).limit(Math.min(count, healthy.size())).toList();
  }

  /** For each lost cluster, the seconds from now until its status says so. */
  private List<Double> seenAfter(List<Integer> lost) {
    long began = System.nanoTime();
    List<Integer> unseen = new ArrayList<>(lost);
    List<Double> seconds = new ArrayList<>();
    CalmFleet.within(5, 50)
        .until(
            () -> {
              int before = unseen.size();
              unseen.removeIf(cluster -> !CalmFleet.has(find(cluster), "Available", "True"));
              double now = Math.round((System.nanoTime() - began) / 1e8) / 10.;
              seconds.addAll(Collections.nCopies(before - unseen.size(), now));
              return unseen.isEmpty();
            });
    return seconds;
  }

  private EtcdCluster find(int cluster) {
    return OperatorWorld.shared().find(CalmFleet.NAMESPACE, PlayedMembers.name(cluster));
  }
}
