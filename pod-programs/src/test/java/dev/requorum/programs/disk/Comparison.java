package dev.requorum.programs.disk;

import static com.google.common.io.RecursiveDeleteOption.ALLOW_INSECURE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import com.google.common.io.MoreFiles;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.programs.bolt.NotUnderstood;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * Damages data directories, and gives each to the thorough reader and to a real etcd. They disagree
 * if the reader says whole and etcd fails, or damaged and etcd has all data. {@code scripts/disks}
 * runs it.
 */
final class Comparison {
  enum Verdict {
    WHOLE,
    DAMAGED,
    UNKNOWN
  }

  record Reading(Verdict verdict, String why) {
    static Reading of(Path directory) throws IOException {
      try {
        DiskContent disk = DataDirectory.read(directory, true);
        boolean whole = disk.state() == DiskContent.State.WHOLE;
        return new Reading(whole ? Verdict.WHOLE : Verdict.DAMAGED, disk.damage());
      } catch (NotUnderstood e) {
        return new Reading(Verdict.UNKNOWN, String.valueOf(e.getMessage()));
      }
    }
  }

  /** etcd hangs on some damage. Giving up early can hide a disagreement, but never invents one. */
  private static final Duration LIMIT_UNLESS_WHOLE = Duration.ofSeconds(3);

  /** The same seed draws the same damage, but etcd lays out its files anew. So they are kept. */
  private static final Path KEPT = Path.of("target", "disks");

  private final String version;
  private final Path work;
  private final List<LivedIn> samples;
  private final Map<LivedIn.Kind, List<String>> allData = new EnumMap<>(LivedIn.Kind.class);
  private final Multiset<String> counts = TreeMultiset.create();
  private final List<String> disagreements = new ArrayList<>();

  Comparison(String version, Path work, long seed) throws IOException {
    this.version = version;
    this.work = work;
    samples = LivedIn.all(version, work, new Random(seed));
    for (LivedIn sample : samples) {
      allData.put(sample.kind(), Start.data(version, fresh(sample.directory(), "case")));
      assertThat(Reading.of(sample.directory())).isEqualTo(new Reading(Verdict.WHOLE, ""));
      assertThat(start(sample, sample.directory(), EtcdProcess.LIMIT))
          .as("the undamaged sample %s", sample.kind())
          .isEqualTo(Start.ALL_DATA);
    }
  }

  /** Arguments: the version of etcd, the first seed, and the number of cases. */
  public static void main(String[] arguments) throws IOException {
    long first = Long.parseLong(arguments[1]);
    int cases = Integer.parseInt(arguments[2]);
    Path work = Files.createTempDirectory("disks");
    Comparison comparison = new Comparison(arguments[0], work, first);
    for (int done = 1; done <= cases; done++) {
      int known = comparison.disagreements.size();
      comparison.play(first + done - 1);
      comparison.disagreements.stream().skip(known).forEach(System.out::println);
      if (done % 100 == 0 || done == cases) {
        System.out.printf("disks: etcd %s, %d cases: %s%n", arguments[0], done, comparison.counts);
      }
    }
    MoreFiles.deleteRecursively(work, ALLOW_INSECURE);
    System.exit(comparison.disagreements.isEmpty() ? 0 : 1);
  }

  void play(long seed) throws IOException {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    LivedIn sample = samples.get(random.nextInt(samples.size()));
    Harm.Kind kind = List.of(Harm.Kind.values()).get(random.nextInt(Harm.Kind.values().length));
    Path damaged = fresh(sample.directory(), "damaged");
    String harm = new Harm(sample, damaged, random).inflict(kind);

    Reading reading = Reading.of(damaged);
    boolean whole = reading.verdict == Verdict.WHOLE;
    Start start = start(sample, damaged, whole ? EtcdProcess.LIMIT : LIMIT_UNLESS_WHOLE);

    if (reading.verdict == Verdict.UNKNOWN) {
      System.out.printf("disks: seed %d is unknown, and etcd %s: %s%n", seed, start, reading.why);
    }
    counts.add(reading.verdict + " and " + start);
    if (whole
        ? start == Start.FAILS
        : reading.verdict == Verdict.DAMAGED && start == Start.ALL_DATA) {
      disagreements.add(
          "etcd %s, seed %d, %s, %s: %s. The reader says %s, and etcd %s. See %s"
              .formatted(
                  version, seed, sample.kind(), kind, harm, reading, start, keep(damaged, seed)));
    }
  }

  List<String> disagreements() {
    return disagreements;
  }

  private Start start(LivedIn sample, Path directory, Duration limit) throws IOException {
    return Start.on(version, fresh(directory, "case"), allData.get(sample.kind()), limit);
  }

  private Path keep(Path damaged, long seed) throws IOException {
    Path kept =
        Files.createTempDirectory(Files.createDirectories(KEPT), version + "-" + seed + "-");
    LivedIn.copy(damaged, kept);
    Files.copy(work.resolve("case").resolve(LivedIn.NAME + ".log"), kept.resolve("etcd.log"));
    return kept.toAbsolutePath();
  }

  private Path fresh(Path original, String name) throws IOException {
    MoreFiles.deleteDirectoryContents(Files.createDirectories(work.resolve(name)), ALLOW_INSECURE);
    return LivedIn.copy(original, work.resolve(name).resolve(LivedIn.NAME));
  }
}
