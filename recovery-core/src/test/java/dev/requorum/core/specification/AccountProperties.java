package dev.requorum.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.core.model.Loss;
import dev.requorum.ports.Announcement;
import dev.requorum.ports.Reason;
import dev.requorum.ports.record.Incident;
import dev.requorum.ports.record.Phase;
import dev.requorum.ports.record.RecoveryRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Label("The record and the Events")
class AccountProperties extends OperatedCluster {

  @Property
  @Tag("S22")
  @Label("Attempts never decrease, and count each rebuild that began")
  void attempts(@ForAll("series") List<Loss> losses) {
    recoveredFrom(losses);

    for (RecoveryRecord record : world.recordsStored()) {
      assertThat(record.incidents())
          .filteredOn(one -> one.phase() != Phase.DETECTING)
          .hasSize(record.attempts());
    }
    assertThat(world.recordsStored())
        .map(RecoveryRecord::attempts)
        .isSorted()
        .endsWith(losses.size());
  }

  @Property
  @Tag("S20")
  @Label(
      "The data loss, the survivor and the start time of a rebuild are written once and never change")
  void writtenOnce(@ForAll("series") List<Loss> losses) {
    recoveredFrom(losses);

    for (Incident last : world.record().incidents().toList()) {
      List<Incident> versions = everRecorded().filter(one -> one.id().equals(last.id())).toList();
      assertWrittenOnce(versions.stream().map(Incident::dataLoss));
      assertWrittenOnce(versions.stream().map(Incident::survivor));
      assertWrittenOnce(versions.stream().map(Incident::startedAt));
    }
  }

  @Property
  @Tag("S20")
  @Label(
      "The data loss names the survivor, its revision and its raft index, and how many revisions"
          + " are lost at least")
  void whatIsLost(@ForAll @IntRange(max = 5) int missed) {
    givenHealthy(5).breakProcess(4);
    IntStream.range(0, missed).forEach(write -> world.write());
    operator.steps(15);
    new Loss(5, Set.of(0, 1, 2, 3), Set.of(), Set.of(4)).hit(world);
    endsWellAfterAttempts(1);

    assertThat(dataLoss().survivor()).isEqualTo(survivor().id());
    assertThat(dataLoss().retainedRevision()).isEqualTo(2);
    assertThat(dataLoss().raftIndex()).isEqualTo(survivor().raftIndex());
    String lost = missed == 0 ? "no member was seen at a later revision" : "at least %d revision";
    assertThat(dataLoss().message()).contains("demo-4", "revision 2", lost.formatted(missed));
  }

  @Property
  @Tag("S21")
  @Label("A possible data loss stays on record until a human acknowledges that incident")
  void untilAcknowledged(@ForAll("series") List<Loss> losses, @ForAll @IntRange(max = 3) int any) {
    recoveredFrom(losses);
    world.acknowledge("another-incident");
    operator.steps(3);
    List<Incident> all = world.record().incidents().toList();
    assertThat(all).hasSameSizeAs(losses).allMatch(Incident::unacknowledged);

    String id = all.get(any % all.size()).id();
    world.acknowledge(id);
    operator.steps(3);
    assertThat(world.record().incidents())
        .allMatch(one -> one.unacknowledged() != one.id().equals(id));
  }

  @Property
  @Tag("S07")
  @Tag("S08")
  @Label(
      "A recovery goes through Detecting, Rebuilding, ScalingOut and Completed, in this order, and"
          + " records when")
  void phasesInOrder(@ForAll("losses") Loss loss) {
    recoveredFrom(List.of(loss));

    assertThat(everRecorded()).map(Incident::phase).isSorted().contains(Phase.values());
    assertThat(incident().startedAt().orElseThrow())
        .isStrictlyBetween(incident().detectedAt(), incident().completedAt().orElseThrow());
    assertThat(incident().newDirectory()).isPresent();
  }

  @Property
  @Tag("S09")
  @Label(
      "A recovery has one Event for each of these: the loss, the start with a warning of data loss, the possible data loss, the scaling out, and the completion")
  void told(@ForAll("losses") Loss loss) {
    recoveredFrom(List.of(loss));

    assertThat(world.announcements().stream().map(Announcement::reason))
        .containsExactly(
            Reason.QUORUM_LOST,
            Reason.RECOVERY_STARTED,
            Reason.POSSIBLE_DATA_LOSS,
            Reason.RECOVERY_SCALING_OUT,
            Reason.RECOVERY_COMPLETED);
    assertThat(world.announcements().get(1).message()).contains("DATA LOSS IS POSSIBLE");
    assertThat(world.announcements().get(2).warning()).isTrue();
  }

  @Provide
  Arbitrary<List<Loss>> series() {
    return losses().list().ofMinSize(1).ofMaxSize(4);
  }

  private void recoveredFrom(List<Loss> losses) {
    givenHealthy(3);
    for (Loss loss : losses) {
      world.write();
      operator.steps(2);
      loss.hit(world);
      endsWellAfterAttempts(world.record().attempts() + 1);
    }
  }

  private static <T> void assertWrittenOnce(Stream<Optional<T>> versions) {
    assertThat(versions.dropWhile(Optional::isEmpty).distinct()).hasSize(1);
  }
}
