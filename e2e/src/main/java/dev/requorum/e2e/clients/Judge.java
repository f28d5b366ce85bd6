package dev.requorum.e2e.clients;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingLong;

import com.google.common.collect.Multimaps;
import dev.requorum.e2e.clients.Answer.Entry;
import dev.requorum.e2e.clients.History.Told;
import dev.requorum.e2e.clients.History.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Holds what clients were told against the operator's account of each loss, and against what is
 * there in the end. Each revision is one write, and each write has a value of its own.
 */
public final class Judge {

  private final List<Operation> operations;
  private final List<Loss> losses;
  private final Optional<Map<String, Entry>> store;
  private final ToLongFunction<Loss> lostByOthers;
  private final History history;

  /** For a cluster that nobody else writes to. */
  public Judge(List<Operation> operations, List<Loss> losses, Optional<Map<String, Entry>> store) {
    this(operations, losses, store, loss -> 0);
  }

  /**
   * @param losses all that the operator reported, oldest first
   * @param store what all members have in the end; empty if the cluster did not come back
   * @param lostByOthers how many revisions of other writers a loss can have taken, at most. The
   *     store is without their keys
   */
  public Judge(
      List<Operation> operations,
      List<Loss> losses,
      Optional<Map<String, Entry>> store,
      ToLongFunction<Loss> lostByOthers) {
    this.lostByOthers = lostByOthers;
    this.operations = List.copyOf(operations);
    this.losses = List.copyOf(losses);
    this.store = store;
    this.history = new History(this.operations, this.losses, store);
  }

  History history() {
    return history;
  }

  /** In sentences; empty if all is as it must be. */
  public List<String> violations() {
    List<String> found = new ArrayList<>(history.unexplained());
    for (int era = 0; era < history.clusters().size(); era++) {
      Stream.of(fork(era), belowFloor(era), backwards(era), twice(era))
          .forEach(each -> each.findFirst().ifPresent(found::add));
    }
    for (int era = 0; era < losses.size(); era++) {
      Stream.concat(thereThoughLost(era), lessThanReported(era)).forEach(found::add);
    }
    store.ifPresent(
        all -> Stream.concat(unknownClusters(), goneThoughKept(all)).forEach(found::add));
    return found;
  }

  private Stream<String> unknownClusters() {
    return history.clusters().stream()
        .skip(losses.size() + 1L)
        .map("cluster %s answered, and no account names it"::formatted);
  }

  /** An earlier cluster answers what was asked for after this one had answered. */
  private Stream<String> fork(int era) {
    Told first = history.told(era).stream().min(comparing(Told::returned)).orElse(null);
    return IntStream.range(0, era)
        .boxed()
        .flatMap(earlier -> history.told(earlier).stream())
        .filter(told -> first != null && told.by().called() > first.returned())
        .map(told -> "two clusters answer: %s; before, %s".formatted(told.by(), first.by()));
  }

  /** After a loss, revisions go on from what was kept and the bump. */
  private Stream<String> belowFloor(int era) {
    return era == 0 || era > losses.size()
        ? Stream.empty()
        : history.told(era).stream()
            .filter(t -> t.revision() < history.floor(era) + (t.answer().written() ? 1 : 0))
            .map(t -> "%s; this must be after %d".formatted(t.by(), history.floor(era)));
  }

  /** An answer is from further back than one that was there before it was asked for. */
  private Stream<String> backwards(int era) {
    NavigableMap<Long, Told> latest = new TreeMap<>();
    history.told(era).stream()
        .sorted(comparingLong(Told::returned))
        .filter(t -> latest.isEmpty() || t.revision() >= latest.lastEntry().getValue().revision())
        .forEach(t -> latest.put(t.returned(), t));
    for (Told told : history.told(era)) {
      var before = latest.lowerEntry(told.by().called());
      if (before != null && before.getValue().revision() > told.revision()) {
        return Stream.of("revisions go back: " + told.by() + "; before, " + before.getValue().by());
      }
    }
    return Stream.empty();
  }

  private Stream<String> twice(int era) {
    return Multimaps.index(history.writes(era), Write::revision).asMap().values().stream()
        .filter(same -> same.size() > 1)
        .map("one revision has two writes: %s"::formatted);
  }

  private Stream<String> thereThoughLost(int era) {
    Loss loss = losses.get(era);
    return history
        .lastSeenLater(era)
        .filter(write -> loss.exactly() && write.revision() > loss.retained())
        .map(write -> "%s; it is there, though it is lost by %s".formatted(write.by(), loss))
        .stream();
  }

  /**
   * A write without an answer may be lost, too, if the cluster can have accepted it: it was asked
   * for before the loss was reported, or when the cluster had answered just before.
   */
  private Stream<String> lessThanReported(int era) {
    Loss loss = losses.get(era);
    long answered =
        history.told(era).stream().mapToLong(Told::returned).max().orElse(loss.detectedAt());
    long end = Math.max(loss.detectedAt(), answered + Member.PATIENCE.toNanos());
    long lost = history.writes(era).stream().filter(write -> !history.isKept(write)).count();
    long mayBe =
        operations.stream().filter(o -> o.called() <= end && history.isUncertain(o)).count()
            + lostByOthers.applyAsLong(loss);
    return loss.atLeast() > lost + mayBe
        ? Stream.of(
            "%d writes are lost and %d may be, less than by %s".formatted(lost, mayBe, loss))
        : Stream.empty();
  }

  private Stream<String> goneThoughKept(Map<String, Entry> all) {
    String gone = "%s; no account says that it is lost, but there is %s";
    return history.kept(history.clusters().size()).values().stream()
        .filter(write -> !write.entry().equals(all.get(write.entry().key())))
        .map(write -> gone.formatted(write.by(), all.get(write.entry().key())));
  }

  /** The figures, in one line. */
  @Override
  public String toString() {
    long lost =
        IntStream.range(0, losses.size())
            .mapToObj(history::writes)
            .flatMap(List::stream)
            .filter(write -> write.by().isAcknowledged() && !history.isKept(write))
            .count();
    return "%d requests, %d writes acknowledged, %d of them lost, %d clusters"
        .formatted(
            operations.size(),
            operations.stream().filter(Operation::isAcknowledged).count(),
            lost,
            history.clusters().size());
  }

  /**
   * Finds acknowledged writes that a surviving disk holds, and that are neither there nor
   * overwritten.
   */
  public List<String> goneThoughHeld(Predicate<Request> onSurvivingDisk) {
    return gone(0, write -> onSurvivingDisk.test(write.by().request()), "a surviving disk");
  }

  /** The same for the timeline after so many losses, whose log ends with this revision. */
  public List<String> goneThoughLogged(int era, long end) {
    return gone(era, write -> write.revision() <= end, "the continuous log");
  }

  private List<String> gone(int era, Predicate<Write> held, String holder) {
    Map<String, Entry> all = store.orElseThrow();
    return history.writes(era).stream()
        .filter(write -> write.by().isAcknowledged() && held.test(write))
        .filter(
            write ->
                Optional.ofNullable(all.get(write.entry().key()))
                    .filter(now -> now.revision() >= write.revision())
                    .isEmpty())
        .map(write -> "%s; it is gone, though %s holds it".formatted(write.by(), holder))
        .toList();
  }
}
