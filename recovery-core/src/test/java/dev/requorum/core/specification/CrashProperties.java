package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Fault;
import dev.requorum.core.model.Loss;
import dev.requorum.core.model.Operator;
import dev.requorum.core.model.Watcher.Point;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.record.DataLoss;
import dev.requorum.ports.record.Strategy;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

@Label("The operator dies")
class CrashProperties extends OperatedCluster {

  @Property
  @Tag("S06")
  @Tag("S22")
  @Label(
      "If the operator dies after any decision, record or act, its successor brings the recovery to"
          + " the same end")
  void everyTurn(@ForAll("oneForEachSurvivor") Loss loss, @ForAll Strategy strategy) {
    given(loss).by(strategy);
    int turns = 0;
    while (world.record().attempts() == 0 || incident().ongoing()) {
      operator.step();
      assertThat(++turns).isLessThan(120);
    }
    List<Object> undisturbed = result();

    for (Point point : Point.values()) {
      for (int turn = 1; turn <= turns; turn++) {
        given(loss).by(strategy);
        operatorDies(turn, point);
        assertThat(result())
            .as("killed in turn %d when it had %s", turn, point)
            .isEqualTo(undisturbed);
      }
    }
  }

  @Provide
  Arbitrary<Loss> oneForEachSurvivor() {
    return Arbitraries.of(0, 3, 4).map(Loss.ofTwoOutOfThree()::get);
  }

  /** What the recovery comes to, without the times. */
  private List<Object> result() {
    endsWellAfterAttempts(1);
    noHarmWasDone();
    var events = world.announcements().stream().map(Announcement::reason).sorted().toList();
    DataLoss loss = dataLoss();
    return List.of(
        survivor().name(), loss.retainedRevision(), loss.message(), world.revision(), events);
  }

  @Property(tries = 50)
  @Tag("S06")
  @Tag("S22")
  @Label("However often the operator dies, the recovery is one attempt and ends well")
  void againAndAgain(
      @ForAll("losses") Loss loss,
      @ForAll Strategy strategy,
      @ForAll @Size(min = 2, max = 12) List<@IntRange(min = 1, max = 9) Integer> lives,
      @ForAll Point point) {
    given(loss).by(strategy);
    lives.forEach(turns -> operatorDies(turns, point));
    endsWellAfterAttempts(1);
  }

  @Property(tries = 100)
  @Tag("S06")
  @Label(
      "Calls that are refused or fail, even after they took effect, delay a recovery and change"
          + " nothing else")
  void failingCalls(
      @ForAll("losses") Loss loss,
      @ForAll Strategy strategy,
      @ForAll @Size(min = 20, max = 120) List<Fault> faults) {
    given(loss).by(strategy);
    Operator flaky = operator.through(Fault.inOrder(faults));
    for (int turn = 0; turn < faults.size(); turn++) {
      try {
        flaky.turn();
      } catch (PortFailure failure) {
        assertThat(failure.getMessage()).containsAnyOf("connection", "quota");
      }
      world.advance(Operator.POLICY.incidentInterval());
      pass(1);
    }
    endsWellAfterAttempts(1);
  }
}
