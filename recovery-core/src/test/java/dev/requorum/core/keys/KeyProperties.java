package dev.requorum.core.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.requorum.ports.keys.KeyMode;
import dev.requorum.ports.keys.KeyProgress;
import dev.requorum.ports.keys.TxnLimits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

@Label("The keys that a restore of one prefix writes")
class KeyProperties {
  private static final Instant AT = Instant.EPOCH;

  @Property
  @Tag("B09")
  @Label(
      "Missing keys come back in each mode. Only Changed and Exact overwrite a key, and only Exact deletes one. A key that had or has a lease, or fits into no transaction, is left alone")
  void verdicts(
      @ForAll KeyMode mode,
      @ForAll @IntRange(max = 3) int then,
      @ForAll @IntRange(max = 3) int now,
      @ForAll boolean fits) {
    int wanted =
        switch (mode) {
          case MISSING -> now == 0 ? then : now;
          case CHANGED -> then == 0 ? now : then;
          case EXACT -> then;
        };

    assertThat(KeyVerdict.of(mode, version(then), version(now), fits).writes())
        .isEqualTo(wanted != now && fits && then != 3 && now != 3);
  }

  /** 0 is missing, and 3 has a lease. */
  private static Optional<KeyVerdict.Version<Integer>> version(int value) {
    return Optional.of(new KeyVerdict.Version<>(value, value == 3)).filter(any -> value > 0);
  }

  @Property(tries = 100)
  @Tag("B09")
  @Label(
      "A key that was seen to change after the plan is not written. It counts once, however often its changes are read")
  void counts(
      @ForAll @Size(max = 12) List<@IntRange(max = 9) Integer> changes,
      @ForAll @IntRange(min = 1, max = 3) int readings) {
    OpenWrites open = new OpenWrites();
    for (int i = 0; i < readings * changes.size(); i++) {
      int change = changes.get(i % changes.size());
      open.note(change % 5, 101L + i % changes.size(), change < 5);
    }

    Set<Integer> changed = changes.stream().map(one -> one % 5).collect(Collectors.toSet());
    long written = changes.stream().filter(one -> one < 5).distinct().count();
    assertThat(IntStream.range(0, 5))
        .allMatch(write -> open.isOpen(write) != changed.contains(write));
    assertThat(open.progress(100L + changes.size()))
        .isEqualTo(
            new KeyProgress(
                written,
                changed.size() - written,
                100 + changes.stream().takeWhile(one -> one >= 5).count()));
  }

  @Property(tries = 100)
  @Tag("B09")
  @Label("A transaction stays within the cluster's limits for operations and bytes")
  void limits(
      @ForAll @IntRange(min = 1, max = 128) int operations,
      @ForAll @IntRange(min = 1000, max = 10_000_000) int bytes) {
    Batches batches = new Batches(new TxnLimits(operations, bytes));

    assertThat(batches.takes(operations, 500)).isTrue();
    assertThat(batches.takes(operations + 1, 500)).isFalse();
    assertThat(batches.takes(1, Batches.weight(10, bytes - 200))).isTrue();
    assertThat(batches.takes(1, Batches.weight(10, bytes - 100))).isFalse();
  }

  @Property(tries = 100)
  @Tag("B10")
  @Label(
      "The history counts each change once, in rows that are in order. A large deletion has a row of its own")
  void rows(@ForAll @Size(min = 1, max = 40) List<@IntRange(max = 90) Integer> steps) {
    List<KeyChanges> revisions = new ArrayList<>();
    Instant at = AT;
    for (int step : steps) {
      at = at.plusSeconds(2L + step);
      int number = revisions.size();
      revisions.add(
          step % 7 == 0
              ? new KeyChanges(at, number, number, 0, 0, 100, "/a/", false)
              : KeyChanges.of(at, number, "/a/" + step, step % 3));
    }
    KeyHistory history = new KeyHistory();
    List<KeyChanges> rows = new ArrayList<>();

    revisions.forEach(one -> rows.addAll(history.add(one)));
    rows.addAll(history.end());

    assertThat(rows).extracting(KeyChanges::first).isSorted();
    assertThat(revisions).allMatch(one -> one.count() == 1 || rows.contains(one));
    assertThat(rows.stream().mapToLong(KeyChanges::count).sum())
        .isEqualTo(revisions.stream().mapToLong(KeyChanges::count).sum());
  }

  @Property(tries = 100)
  @Tag("B10")
  @Label("The history shows the name of a key in printable ASCII, from which its bytes can be told")
  void names(@ForAll @Size(min = 1, max = 30) byte[] bytes) {
    String name = new String(bytes, ISO_8859_1);

    String shown = KeyChanges.of(AT, 2, name, 0).inWords();

    assertThat(shown).matches("deleted [!-~]+");
    assertThat(
            Pattern.compile("\\\\x(..)")
                .matcher(shown)
                .replaceAll(
                    one ->
                        Matcher.quoteReplacement(
                            Character.toString(Integer.parseInt(one.group(1), 16)))))
        .isEqualTo("deleted " + name);
  }
}
