package dev.requorum.e2e.clients;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingLong;

import dev.requorum.e2e.clients.Answer.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * What clients were told, put in order. Each loss begins another era, and each answer and write
 * belongs to the era of the cluster that gave or accepted it.
 */
final class History {

  /** An answer. */
  record Told(Operation by, Answer answer, int era) {

    long returned() {
      return by.returned();
    }

    long revision() {
      return answer.revision();
    }
  }

  /** A write that took effect: it was acknowledged, or somebody read its value. */
  record Write(Operation by, long revision, int era) {

    Entry entry() {
      return new Entry(by.request().key(), by.request().value().orElseThrow(), revision);
    }
  }

  private final List<Loss> losses;
  private final List<String> clusters = new ArrayList<>();
  private final List<Told> told;
  private final Map<String, Operation> asked = new HashMap<>();
  private final Map<String, Write> writes = new HashMap<>();
  private final Map<Integer, Write> lastSeenLater = new HashMap<>();
  private final List<String> unexplained = new ArrayList<>();

  History(List<Operation> operations, List<Loss> losses, Optional<Map<String, Entry>> store) {
    this.losses = losses;
    losses.stream().limit(1).forEach(first -> clusters.add(first.clusterBefore()));
    losses.forEach(loss -> clusters.add(loss.clusterAfter()));
    List<Operation> answered = operations.stream().filter(o -> o.answer().isPresent()).toList();
    answered.stream()
        .map(operation -> operation.answer().orElseThrow().clusterId())
        .filter(id -> !clusters.contains(id))
        .distinct()
        .toList()
        .forEach(clusters::add);
    told = answered.stream().map(this::told).sorted(comparingLong(t -> t.by().called())).toList();
    operations.forEach(o -> o.request().value().ifPresent(value -> asked.put(value, o)));
    told.stream()
        .filter(t -> t.answer().written())
        .map(t -> new Write(t.by(), t.revision(), t.era()))
        .forEach(write -> writes.put(write.entry().value(), write));
    told.stream()
        .sorted(comparing(Told::era))
        .forEach(t -> t.answer().found().ifPresent(entry -> see(entry, t.era(), t.by())));
    store.ifPresent(
        all -> all.values().forEach(e -> see(e, clusters.size() - 1, "it is there in the end")));
  }

  private Told told(Operation by) {
    Answer answer = by.answer().orElseThrow();
    int era = clusters.indexOf(answer.clusterId());
    while (era < losses.size()
        && losses.get(era).clusterAfter().equals(answer.clusterId())
        && !losses.get(era).isBefore(answer, by.returned())) {
      era++;
    }
    return new Told(by, answer, era);
  }

  private void see(Entry entry, int era, Object where) {
    Operation by = asked.get(entry.value());
    if (by == null || !by.request().key().equals(entry.key()) || !by.mayHaveWritten()) {
      unexplained.add("nobody can have written %s (%s): %s".formatted(entry, by, where));
      return;
    }
    Write write =
        writes.computeIfAbsent(
            entry.value(), any -> new Write(by, entry.revision(), eraOf(entry.revision(), era)));
    if (write.revision() != entry.revision()) {
      unexplained.add("two revisions have one write, %s and %s: %s".formatted(write, entry, where));
    } else if (write.era() < era) {
      lastSeenLater.merge(write.era(), write, BinaryOperator.maxBy(comparing(Write::revision)));
    }
  }

  /** The era of a write that nobody acknowledged, and that was read in this one. */
  private int eraOf(long revision, int read) {
    int era = read;
    while (era > 0
        && era <= losses.size()
        && revision <= floor(era)
        && !isLate(revision, losses.get(era - 1))) {
      era--;
    }
    return era;
  }

  /** The last revision that no write of this era can have, which is not the first. */
  long floor(int era) {
    return losses.get(era - 1).retained() + losses.get(era - 1).bump();
  }

  /** Ids, by era. Those that no account names come last. */
  List<String> clusters() {
    return clusters;
  }

  /** In the order in which they were asked for. */
  List<Told> told(int era) {
    return told.stream().filter(t -> t.era() == era).toList();
  }

  List<Write> writes(int era) {
    return writes.values().stream().filter(write -> write.era() == era).toList();
  }

  /** Whether nothing is known of its effect: it was not acknowledged, and nobody read its value. */
  boolean isUncertain(Operation operation) {
    return operation.mayHaveWritten()
        && !writes.containsKey(operation.request().value().orElseThrow());
  }

  /** The last write of this era that was read in a later one. */
  Optional<Write> lastSeenLater(int era) {
    return Optional.ofNullable(lastSeenLater.get(era));
  }

  /** Whether it is not lost: the account says so, or a later one was read after the loss. */
  boolean isKept(Write write) {
    return write.era() >= losses.size()
        || write.revision() <= losses.get(write.era()).retained()
        || lastSeenLater(write.era()).filter(w -> write.revision() <= w.revision()).isPresent();
  }

  /** Who wrote each key last up to the end of this era, of the writes that are kept. */
  Map<String, Write> kept(int era) {
    Map<String, Write> latest = new TreeMap<>();
    writes.values().stream()
        .filter(write -> write.era() <= era && isKept(write))
        .sorted(comparing(Write::era).thenComparing(Write::revision))
        .forEach(write -> latest.put(write.entry().key(), write));
    return latest;
  }

  /** Values that somebody read and that no write explains, in sentences. */
  List<String> unexplained() {
    return unexplained;
  }

  /** A drained log can have writes without an answer, which take effect only with the rebuild. */
  private static boolean isLate(long revision, Loss loss) {
    return loss.drained() && revision > loss.retained();
  }
}
