package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Loss;
import dev.requorum.core.model.Operator;
import dev.requorum.core.model.Watcher.Point;
import dev.requorum.ports.Reason;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.Strategy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("The original data")
class RestoreProperties extends OperatedCluster {

  @Property(tries = 40)
  @Tag("S23")
  @Label(
      "Whichever majority is lost, the data of the survivor and of all other volumes is kept until"
          + " the loss is acknowledged. A restore makes a new cluster with a revision that no"
          + " client has seen")
  void kept(@ForAll("anySize") Loss loss, @ForAll Strategy strategy) {
    given(loss).by(strategy);
    List<String> claims = claimsLeftBy(loss);
    Optional<ClusterId> before = world.record().lastKnown().clusterId();
    endsWellAfterAttempts(1);

    boolean restored = strategy == Strategy.RESTORE;
    long bump = restored ? Operator.POLICY.revisionBump() : 0;
    assertThat(world.record().lastKnown().clusterId().equals(before)).isNotEqualTo(restored);
    assertThat(world.revision()).contains(survivor().revision() + bump);
    assertThat(world.acts()).noneMatch(act -> act.startsWith("Discard demo"));
    assertThat(claimsLeftBy(loss)).isEqualTo(claims);
    assertThat(claims).allMatch(claim -> world.keepsFormerData(claim, incident().id()));
  }

  @Property(tries = 50)
  @Tag("S23")
  @Label("A restore or copy that is killed is repeated in another directory")
  void killed(
      @ForAll("losses") Loss loss,
      @ForAll Strategy strategy,
      @ForAll @IntRange(min = 1, max = 2) int times,
      @ForAll @IntRange(min = 1, max = 25) int turn,
      @ForAll Point point) {
    given(loss).by(strategy).killRestores(times);
    operatorDies(turn, point);
    endsWellAfterAttempts(1);

    assertThat(incident().newDirectory()).contains(incident().newDirectory(times + 1));
  }

  @Property
  @Tag("S23")
  @Label(
      "After three restores in a row have failed, the operator waits for a human, and the original data is untouched")
  void givenUp(@ForAll("losses") Loss loss) {
    given(loss).by(Strategy.RESTORE).killRestores(3);
    until(Reason.RESTORE_FAILED);
    doesNothingFor(20);
    assertThat(world.acts()).filteredOn(act -> act.startsWith("Restore")).hasSize(3);

    world.deleteRestorePod();
    endsWellAfterAttempts(1);
  }

  @Property
  @Tag("S23")
  @Label(
      "After a second loss the cluster is rebuilt from the directory of the first rebuild, into a new one")
  void twice(@ForAll("losses") Loss loss, @ForAll("losses") Loss next, @ForAll Strategy strategy) {
    given(loss).by(strategy);
    endsWellAfterAttempts(1);
    Optional<String> directory = world.record().lastKnown().dataDirectory();
    world.acknowledge(incident().id());
    world.write();
    operator.steps(2);
    next.hit(world);
    endsWellAfterAttempts(2);

    assertThat(world.record().history()).map(Incident::phase).containsExactly(Phase.COMPLETED);
    assertThat(world.record().lastKnown().dataDirectory()).isPresent().isNotEqualTo(directory);
  }

  private List<String> claimsLeftBy(Loss loss) {
    return Stream.concat(loss.survivors().stream(), loss.broken().stream())
        .map(world::claimUid)
        .toList();
  }
}
