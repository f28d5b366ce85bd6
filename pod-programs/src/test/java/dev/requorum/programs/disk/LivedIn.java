package dev.requorum.programs.disk;

import static dev.requorum.programs.disk.EtcdProcess.base64;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The data directory of a single voter that has worked for a while. It was killed while its WAL had
 * writes that its database lacked.
 *
 * @param earlier copies from before that
 */
record LivedIn(Kind kind, Path directory, List<Path> earlier) {
  enum Kind {
    /** Has no snapshot yet, but a learner and a former member. */
    YOUNG,
    /** Has snapshots, three WAL files, a deeper tree, and authentication. */
    BUSY,
    /** The same, without the first WAL file. */
    PURGED,
    /** Was made by {@code etcdutl snapshot restore}. */
    RESTORED
  }

  static final String NAME = "member-0";

  private static final String WRITES_ON_REQUEST = "--backend-batch-interval=1h";

  /** Makes one of each kind in this directory. */
  static List<LivedIn> all(String version, Path parent, Random random) throws IOException {
    LivedIn young = empty(Kind.YOUNG, parent);
    try (EtcdProcess etcd = young.start(version)) {
      addUsers(etcd);
      String former = addLearner(etcd, "once");
      etcd.must("cluster/member/remove", "{'ID':'%s'}".formatted(former));
      addLearner(etcd, "other");
      young.work(etcd, 3, 2, random);
    }
    young.trim();
    LivedIn restored = empty(Kind.RESTORED, parent);
    Samples.restore(version, Samples.database(young.directory), restored.directory);
    try (EtcdProcess etcd = restored.start(version)) {
      restored.work(etcd, 2, 2, random);
    }
    restored.trim();
    LivedIn busy = busy(version, parent, random);
    Path purged = copy(busy.directory, empty(Kind.PURGED, parent).directory);
    Files.delete(Wal.files(purged.resolve("member")).get(0));
    return List.of(young, restored, busy, new LivedIn(Kind.PURGED, purged, busy.earlier));
  }

  static LivedIn busy(String version, Path parent, Random random) throws IOException {
    LivedIn busy = empty(Kind.BUSY, parent);
    for (int life = 0; life < 3; life++) {
      try (EtcdProcess etcd = busy.start(version, "--snapshot-count=12")) {
        if (life == 0) {
          addUsers(etcd);
          etcd.must("auth/enable", "{}");
        }
        etcd.logIn();
        busy.work(etcd, 2, 7, random);
      }
      if (life < 2) {
        Samples.beginNextWalFile(busy.directory);
      }
    }
    busy.trim();
    return busy;
  }

  private static LivedIn empty(Kind kind, Path parent) throws IOException {
    return new LivedIn(
        kind, Files.createDirectory(parent.resolve(kind.name())).resolve(NAME), new ArrayList<>());
  }

  private EtcdProcess start(String version, String... options) throws IOException {
    return new EtcdProcess(
            version,
            directory,
            Stream.concat(Stream.of(WRITES_ON_REQUEST), Stream.of(options)).toArray(String[]::new))
        .serving();
  }

  private static String addLearner(EtcdProcess etcd, String name) {
    String learner = "{'peerURLs':['%s'],'isLearner':true}".formatted(EtcdProcess.peerUrl(name));
    return etcd.must("cluster/member/add", learner).at("/member/ID").asText();
  }

  private static void addUsers(EtcdProcess etcd) {
    for (String name : List.of("root", "app")) {
      etcd.must("auth/user/add", "{'name':'%s','password':'secret'}".formatted(name));
      etcd.must("auth/role/add", "{'name':'%s'}".formatted(name));
      etcd.must("auth/user/grant", "{'user':'%s','role':'%s'}".formatted(name, name));
    }
    etcd.must(
        "auth/role/grant", "{'name':'app','perm':{'permType':2,'key':'YQ==','range_end':'eg=='}}");
  }

  private void work(EtcdProcess etcd, int rounds, int transactions, Random random)
      throws IOException {
    for (int round = 0; round < rounds; round++) {
      String lease = etcd.must("lease/grant", "{'TTL':3600}").path("ID").asText();
      String deleted = key(random.nextInt(90));
      long revision =
          etcd.must(
                  "kv/deleterange",
                  "{'key':'%s','range_end':'%s'}".formatted(base64(deleted), base64(deleted + "~")))
              .at("/header/revision")
              .asLong();
      for (int i = 0; i < transactions; i++) {
        etcd.must("kv/txn", puts(i == 0 ? lease : "0", random));
      }
      if (round == 1) {
        etcd.must("kv/compaction", "{'revision':%d,'physical':true}".formatted(revision));
      }
      etcd.flush();
      Path copy = directory.resolveSibling("earlier-" + earlier.size());
      copy(directory.resolve("member/snap"), copy.resolve("member/snap"));
      earlier.add(copy);
    }
    etcd.must("kv/txn", puts("0", random));
    etcd.must("kv/put", "{'key':'%s'}".formatted(base64("last")));
  }

  private static String puts(String lease, Random random) {
    int first = random.nextInt(900);
    return IntStream.range(first, first + 20)
        .mapToObj(
            i -> {
              int size = random.nextInt(40) == 0 ? random.nextInt(12000) : random.nextInt(300);
              return "{'request_put':{'key':'%s','value':'%s','lease':'%s'}}"
                  .formatted(
                      base64(key(i)), base64(Character.toString('a' + i % 26).repeat(size)), lease);
            })
        .collect(Collectors.joining(",", "{'success':[", "]}"));
  }

  private static String key(int number) {
    return "key-" + number;
  }

  /** The rest of the 64 MB are zeros. */
  private void trim() throws IOException {
    Samples.cut(Samples.wal(directory), Samples.end(directory).offset() + (32 << 10));
  }

  /** Copies without the file that etcd has prepared for its WAL, and returns the copy. */
  static Path copy(Path from, Path to) throws IOException {
    for (Path file : MoreFiles.fileTraverser().breadthFirst(from)) {
      if (Files.isRegularFile(file) && !file.toString().endsWith(".tmp")) {
        Path target = to.resolve(from.relativize(file));
        MoreFiles.createParentDirectories(target);
        Files.copy(file, target);
      }
    }
    return to;
  }
}
