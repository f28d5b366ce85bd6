package dev.requorum.core.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.record.LastKnown;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

@Label("Volumes that were there before the cluster")
class FormerClusterProperties {

  @Property
  @Tag("S18")
  @Label(
      "Members start unchanged on volumes that were there before their cluster only if no majority lacks an entry that one of them has committed. Otherwise the cluster is rebuilt")
  void oneHistory(
      @ForAll @Size(3) List<@IntRange(min = 3, max = 7) Integer> lastEntries,
      @ForAll @Size(3) List<@IntRange(max = 2) Integer> uncommitted) {
    int committed =
        IntStream.range(0, 3).map(i -> lastEntries.get(i) - uncommitted.get(i)).max().orElseThrow();
    OldClaim[] claims =
        IntStream.range(0, 3)
            .mapToObj(
                i ->
                    FormerClusterTest.claim(
                        "%d@2/%d/%d"
                            .formatted(
                                i, lastEntries.get(i), lastEntries.get(i) - uncommitted.get(i))))
            .toArray(OldClaim[]::new);

    FormerCluster.Start start = (FormerCluster.Start) FormerClusterTest.decide(claims);

    assertThat(start.known().filter(LastKnown::diverged).isPresent())
        .isEqualTo(lastEntries.stream().filter(last -> last < committed).count() >= 2);
  }
}
