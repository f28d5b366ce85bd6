package dev.requorum.e2e.move;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import dev.requorum.e2e.clients.Answer;
import dev.requorum.e2e.clients.Judge;
import dev.requorum.e2e.clients.Operation;
import dev.requorum.e2e.clients.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a {@link SteadyClient} was told. Its source explains the lines. */
public record SteadyHistory(List<String> lines) {
  /** The writes, events and leases that were lost, and what else the {@link Judge} finds. */
  public List<String> violations() {
    Map<String, Answer.Entry> store =
        of("stored")
            .collect(
                Collectors.toMap(
                    words -> words.get(1),
                    words ->
                        new Answer.Entry(
                            words.get(1), words.get(2), Long.parseLong(words.get(3)))));
    List<String> found =
        new ArrayList<>(
            new Judge(
                    of("put|get").map(SteadyHistory::operation).toList(),
                    List.of(),
                    Optional.of(store))
                .violations());
    Set<Long> events =
        of("event").map(words -> Long.valueOf(words.get(1))).collect(Collectors.toSet());
    acknowledged()
        .filter(write -> !events.contains(write.answer().orElseThrow().revision()))
        .forEach(write -> found.add("the watch missed " + write));
    if (!lines.contains("locked")) {
      found.add("the client does not hold its lock: " + Iterables.getLast(lines));
    }
    return found;
  }

  /** The requests that failed twice. */
  public List<String> failures() {
    return of("failed").map(words -> String.join(" ", words)).toList();
  }

  /** The longest time between two acknowledged writes. */
  public Duration longestPause() {
    long[] times = acknowledged().mapToLong(Operation::returned).toArray();
    return Duration.ofNanos(
        IntStream.range(1, times.length)
            .mapToLong(i -> times[i] - times[i - 1])
            .max()
            .orElseThrow());
  }

  private Stream<Operation> acknowledged() {
    return of("put").map(SteadyHistory::operation).filter(write -> write.answer().isPresent());
  }

  private Stream<List<String>> of(String kinds) {
    return lines.stream()
        .map(Splitter.on(' ')::splitToList)
        .filter(words -> words.get(0).matches(kinds));
  }

  private static Operation operation(List<String> words) {
    boolean writes = words.get(0).equals("put");
    Optional<Answer> answer =
        Optional.of(words)
            .filter(all -> all.size() > 5)
            .map(
                all ->
                    new Answer(
                        all.get(5),
                        all.get(6),
                        Long.parseLong(all.get(7)),
                        writes,
                        Optional.of(
                                new Answer.Entry(
                                    all.get(1), all.get(2), Long.parseLong(all.get(8))))
                            .filter(read -> read.revision() > 0)));
    Request request =
        new Request(
            words.get(1), Optional.of(words.get(2)).filter(any -> writes), OptionalLong.empty());
    return new Operation(
        0, 0, request, Long.parseLong(words.get(3)), Long.parseLong(words.get(4)), answer, true);
  }

  @Override
  public String toString() {
    return "%d writes, %d tries without an answer, %d requests failed twice, %d watches reopened, longest pause %d ms"
        .formatted(
            acknowledged().count(),
            of("put|get").filter(words -> operation(words).answer().isEmpty()).count(),
            failures().size(),
            of("reopened").count(),
            longestPause().toMillis());
  }
}
