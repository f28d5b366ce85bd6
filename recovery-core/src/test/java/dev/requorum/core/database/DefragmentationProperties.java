package dev.requorum.core.database;

import static dev.requorum.core.database.Databases.FULL;
import static dev.requorum.core.database.Databases.GOAL;
import static dev.requorum.core.database.Databases.withAlarm;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.database.Databases.Size;
import dev.requorum.core.model.Look;
import java.util.Optional;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

@Label("Defragmentation")
@PropertyDefaults(tries = 100)
class DefragmentationProperties {

  @Provide
  Arbitrary<Size[]> sizes() {
    Arbitrary<Size> one =
        Arbitraries.longs()
            .between(1, 99)
            .flatMap(
                file -> Arbitraries.longs().between(1, file).map(inUse -> new Size(file, inUse)));
    return one.array(Size[].class).ofMinSize(2).ofMaxSize(5);
  }

  @Property
  @Tag("B05")
  @Label(
      "No member is defragmented while another one does not answer, as during its own defragmentation")
  void oneAtATime(@ForAll("sizes") Size[] sizes, @ForAll boolean full) {
    assertThat(step(look(sizes, full).but("1 unreachable"))).isEmpty();
  }

  @Property
  @Tag("B05")
  @Label("The leader of several members is never defragmented: it hands over first")
  void neverTheLeader(@ForAll("sizes") Size[] sizes, @ForAll boolean full) {
    assertThat(step(look(sizes, full)).flatMap(UpkeepStep::tried))
        .isNotEqualTo(Optional.of("demo-0"));
  }

  @Property
  @Tag("B05")
  @Label("The alarm NOSPACE ends exactly when each member is below 90 % of its quota")
  void endsTheAlarm(@ForAll("sizes") Size[] sizes) {
    boolean ends =
        step(withAlarm(sizes)).filter(UpkeepStep.ClearAlarm.class::isInstance).isPresent();

    assertThat(ends).isEqualTo(Stream.of(sizes).allMatch(one -> one.file() < 90));
  }

  @Property
  @Tag("B05")
  @Label("On a version of etcd with known defects, only a full database is defragmented")
  void defectiveVersion(@ForAll("sizes") Size[] sizes) {
    assertThat(step(Databases.of(sizes).but("1 runs etcd: 3.6.4"))).isEmpty();
    assertThat(step(withAlarm(FULL, FULL, FULL).but("1 runs etcd: 3.6.4"))).isPresent();
  }

  private static Look look(Size[] sizes, boolean full) {
    return full ? withAlarm(sizes) : Databases.of(sizes);
  }

  private static Optional<UpkeepStep> step(Look look) {
    return Defragmentation.decide(GOAL, look.turn(), UpkeepRecord.empty());
  }
}
