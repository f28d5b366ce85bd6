package dev.requorum.programs.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.requorum.ports.keys.KeyMode;
import dev.requorum.ports.keys.KeyPlan;
import dev.requorum.ports.keys.KeyReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code -Drequorum.keys.cases=200} plays more. */
@Tag("B09")
@Tag("assurance")
@DisplayName("A restore of keys on real etcd, for random histories, prefixes, moments and options,")
class RandomRestoresTest {
  private static final int CASES = Integer.getInteger("requorum.keys.cases", 8);
  private static final List<String> PREFIXES = List.of("/a/", "/a", "/a/b/", "/a0", "/copy/");
  private static final List<String> ENDS =
      List.of("", "1", "2", "3", "4", "5", "6", "\0", "\377\n");
  private static final List<String> VALUES = List.of("", "x", "y", "z".repeat(1200), "L");

  @AutoClose private RestoredEtcd etcd;

  /**
   * Of each key that applications change after the plan: all that they found there or left there.
   */
  private final Map<String, List<Optional<String>>> touched = new HashMap<>();

  private final AtomicInteger unique = new AtomicInteger();
  private volatile Optional<KeyPlan> plan = Optional.empty();
  private Random random;
  private int kills;
  private long leftOut;

  @ParameterizedTest(name = "equals the model, with writers at work and its pod killed: etcd {0}")
  @CsvSource({"3.5.36, 0", "3.6.16, 1000"})
  void equalsTheModel(String version, int firstSeed, @TempDir Path scratch) throws Exception {
    etcd = new RestoredEtcd(version, scratch, 2000);
    etcd.logged.ship(etcd.backUp());
    for (int seed = firstSeed; seed < firstSeed + CASES; seed++) {
      random = new Random(seed);
      RestoredEtcd.Asked asked = live();
      touched.clear();
      plan = Optional.empty();
      check(asked, restore(asked), "seed %d: %s".formatted(seed, asked));
    }
    assertThat(kills).isPositive();
    assertThat(leftOut).isPositive();
  }

  private RestoredEtcd.Asked live() throws IOException {
    long start = etcd.revision();
    for (int i = 0; i < 90; i++) {
      etcd.set(
          any(PREFIXES) + any(ENDS), Optional.of(any(VALUES)).filter(one -> random.nextInt(4) > 0));
      if (i == 30 && random.nextBoolean()) {
        etcd.backUp();
      }
    }
    String prefix = any(PREFIXES.subList(0, 3));
    etcd.logged.deleteAll(random.nextBoolean() ? prefix : any(PREFIXES));
    return new RestoredEtcd.Asked(
        prefix,
        random.nextInt(3) == 0 ? "/copy/" : prefix,
        any(List.of(KeyMode.values())),
        random.nextLong(start, etcd.logged.awaitStored()));
  }

  private KeyReport restore(RestoredEtcd.Asked asked) throws Exception {
    while (true) {
      List<CompletableFuture<Void>> others = new ArrayList<>();
      AtomicBoolean killed = new AtomicBoolean();
      KeyRestore pod = etcd.pod(asked, plan);
      FutureTask<KeyReport> run =
          new FutureTask<>(
              () ->
                  pod.run(
                      report -> {
                        plan = Optional.of(report.plan());
                        others.forEach(CompletableFuture::join);
                        if (Thread.interrupted()) {
                          throw new InterruptedException();
                        }
                        others.add(writeBeside(asked.target()));
                        if (random.nextInt(4) == 0) {
                          killed.set(true);
                          others.add(soon(Thread.currentThread()::interrupt));
                        }
                        return true;
                      }));
      new Thread(run).start();
      try {
        return run.get(2, TimeUnit.MINUTES);
      } catch (ExecutionException e) {
        if (!killed.get()) {
          throw e;
        }
        kills++;
      } finally {
        others.forEach(CompletableFuture::join);
      }
    }
  }

  /** Changes a key before the next transaction, and races with it for another. */
  private CompletableFuture<Void> writeBeside(String target) {
    String key = target + any(ENDS);
    if (random.nextBoolean()) {
      change(key, true);
    }
    if (random.nextBoolean()) {
      change(key, false);
    }
    String raced = target + any(ENDS);
    return soon(() -> change(raced, true));
  }

  private void change(String key, boolean puts) {
    Optional<String> value = Optional.of("later " + unique.incrementAndGet()).filter(any -> puts);
    Optional<String> former = etcd.set(key, value);
    if (!former.equals(value)) {
      touched.computeIfAbsent(key, any -> new ArrayList<>()).addAll(List.of(former, value));
    }
  }

  private CompletableFuture<Void> soon(Runnable act) {
    return CompletableFuture.runAsync(
        act, CompletableFuture.delayedExecutor(random.nextInt(4000), TimeUnit.MICROSECONDS));
  }

  private void check(RestoredEtcd.Asked asked, KeyReport result, String what) {
    Map<String, String> expected = etcd.at(result.plan().comparedAt());
    Map<String, Optional<String>> writes = model(asked, expected);
    writes.forEach((key, value) -> expected.compute(key, (any, was) -> value.orElse(null)));
    touched.forEach(
        (key, values) ->
            expected.compute(key, (any, was) -> Iterables.getLast(values).orElse(null)));
    long skipped =
        writes.keySet().stream()
            .filter(key -> touched.containsKey(key) && !touched.get(key).contains(writes.get(key)))
            .count();
    leftOut += skipped;

    assertThat(etcd.at(0)).as(what).isEqualTo(expected);
    assertThat(result.progress())
        .as(what)
        .extracting("written", "changedMeanwhile")
        .containsExactly(writes.size() - skipped, skipped);
    assertThat(etcd.logged.etcd.keysAt(0))
        .as(what)
        .allMatch(
            one ->
                one.getModRevision() <= result.plan().comparedAt()
                    || Sets.union(writes.keySet(), touched.keySet())
                        .contains(one.getKey().toString(ISO_8859_1)));
    Map<String, String> before = etcd.at(result.progress().revisionBefore());
    assertThat(writes.keySet())
        .as(what)
        .noneMatch(key -> writes.get(key).equals(Optional.ofNullable(before.get(key))));
  }

  /** What is written if no application interferes. */
  private Map<String, Optional<String>> model(RestoredEtcd.Asked asked, Map<String, String> now) {
    Map<String, Optional<String>> writes = new TreeMap<>();
    if (asked.mode() == KeyMode.EXACT) {
      now.keySet().stream()
          .filter(key -> key.startsWith(asked.target()))
          .forEach(key -> writes.put(key, Optional.empty()));
    }
    Maps.filterKeys(etcd.at(asked.revision()), key -> key.startsWith(asked.prefix()))
        .forEach(
            (key, value) ->
                writes.put(
                    asked.target() + key.substring(asked.prefix().length()), Optional.of(value)));
    writes
        .entrySet()
        .removeIf(
            write -> {
              String is = now.get(write.getKey());
              String was = write.getValue().orElse(null);
              return Objects.equals(is, was)
                  || "L".equals(is)
                  || "L".equals(was)
                  || (is != null && asked.mode() == KeyMode.MISSING);
            });
    return writes;
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
