package dev.requorum.e2e.clients;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.requorum.e2e.clients.Answer.Entry;
import dev.requorum.e2e.clients.History.Told;
import dev.requorum.e2e.clients.History.Write;
import dev.requorum.e2e.world.Command;
import dev.requorum.e2e.world.Unchecked;
import dev.requorum.e2e.world.WorldException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Says whether what each cluster answered is linearizable, beginning with what was kept of the one
 * before. Porcupine judges that, in a program of its own (e2e/histories).
 */
public record Linearizability(Path program) {

  /** An operation as the program reads it; its source explains the fields. */
  private record Step(
      int client,
      String key,
      long call,
      long end,
      boolean writes,
      Long expected,
      String value,
      long revision,
      String text) {

    private static Step of(Operation by, long call, long end, Long expected, Entry entry) {
      return new Step(
          by.client(),
          by.request().key(),
          call,
          end,
          by.mayHaveWritten(),
          expected,
          entry.value(),
          entry.revision(),
          by.toString());
    }

    private static Step kept(Write write) {
      return of(write.by(), Long.MIN_VALUE, Long.MIN_VALUE + 1, null, write.entry());
    }

    private static Step written(Write write) {
      Operation by = write.by();
      Long expected = by.request().expected().stream().boxed().findFirst().orElse(null);
      long end = by.isAcknowledged() ? by.returned() : Long.MAX_VALUE;
      return of(by, by.called(), end, expected, write.entry());
    }

    private static Step read(Told told) {
      Entry found = told.answer().found().orElseGet(() -> new Entry("", "", 0));
      return of(told.by(), told.by().called(), told.returned(), null, found);
    }
  }

  /**
   * In sentences; empty if all is as it must be. Without reads and writes both before and after a
   * loss nothing is proven, which is a violation, too.
   *
   * @param file takes the history. What cannot be explained is drawn beside it
   */
  public List<String> violations(Judge judge, Path file) {
    History history = judge.history();
    int eras = history.clusters().size();
    if (eras < 2 || !IntStream.range(0, eras).allMatch(era -> hasReadsAndWrites(history, era))) {
      return List.of("nothing is proven without reads and writes before and after a loss");
    }
    var all = IntStream.range(0, eras).mapToObj(era -> steps(history, era)).toList();
    Unchecked.call(() -> Files.createDirectories(file.getParent()));
    Unchecked.call(() -> Files.write(file, new ObjectMapper().writeValueAsBytes(all)));
    try {
      Command.run("sh", "-c", "exec \"$0\" \"$1\" >&2", program.toString(), file.toString());
      return List.of();
    } catch (WorldException refused) {
      return List.of(refused.getMessage());
    }
  }

  private static boolean hasReadsAndWrites(History history, int era) {
    return history.told(era).stream().map(t -> t.answer().written()).distinct().count() == 2;
  }

  private static List<Step> steps(History history, int era) {
    return Stream.of(
            history.kept(era - 1).values().stream().map(Step::kept),
            history.writes(era).stream().map(Step::written),
            history.told(era).stream().filter(t -> !t.answer().written()).map(Step::read))
        .flatMap(each -> each)
        .toList();
  }
}
