package dev.requorum.programs.volumes;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.common.io.MoreFiles;
import dev.requorum.core.volumes.CopiedData;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.disk.DiskContent;
import dev.requorum.ports.disk.FoundData;
import dev.requorum.ports.etcd.Member;
import dev.requorum.ports.task.DirectoryNames;
import dev.requorum.programs.bolt.NotUnderstood;
import dev.requorum.programs.disk.DataDirectory;
import dev.requorum.programs.pod.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Lists the data directories of etcd on a whole volume. It only reads.
 *
 * @param directory the one that matters most, in the directory of any pod
 */
record VolumeListing(Path volume, String directory, ClusterRef cluster) {

  /** Kubernetes cuts off a longer termination message. */
  private static final int LONGEST = 4096;

  private static final int DEPTH = 3;

  /**
   * Returns them as JSON: the one that matters most, then the newest, as many as fit.
   *
   * @throws IOException if it is unknown whose data one of them has
   */
  String json() throws IOException {
    List<Path> all = new ArrayList<>();
    find(volume, DEPTH, all);
    all.sort(
        Comparator.comparing((Path one) -> one.endsWith(directory))
            .thenComparing(Path::getNameCount)
            .thenComparing(Comparator.naturalOrder())
            .reversed());
    List<FoundData> found = new ArrayList<>();
    for (Path one : all) {
      found.add(read(one));
      if (Json.write(found).length() > LONGEST) {
        found.remove(found.size() - 1);
        break;
      }
    }
    if (found.isEmpty() && !all.isEmpty()) {
      throw new IOException("its list of members is too long");
    }
    return Json.write(found);
  }

  /** A file system has directories that only root can read, such as lost+found. */
  private static void find(Path parent, int depth, List<Path> all) throws IOException {
    if (Files.isDirectory(parent.resolve("member/snap"), NOFOLLOW_LINKS)
        || Files.isDirectory(parent.resolve("member/wal"), NOFOLLOW_LINKS)) {
      all.add(parent);
    }
    for (Path child : depth == 0 ? List.<Path>of() : MoreFiles.listFiles(parent)) {
      if (Files.isDirectory(child, NOFOLLOW_LINKS) && !child.endsWith("lost+found")) {
        find(child, depth - 1, all);
      }
    }
  }

  private FoundData read(Path data) throws IOException {
    Optional<DiskContent> content;
    DataDirectory.HardState state = new DataDirectory.HardState(0, 0);
    try {
      content = Optional.of(DataDirectory.read(data, false));
      state = DataDirectory.hardState(data);
    } catch (NotUnderstood e) {
      content = Optional.empty();
    }
    List<Member> members = members(data, content);
    return new FoundData(
        data.equals(volume) ? DirectoryNames.TOP : plain(volume.relativize(data).toString()),
        content,
        state.term(),
        state.commit(),
        members.stream()
            .collect(
                Collectors.toMap(
                    member -> plain(member.podName()), Member::id, (first, other) -> first)),
        CopiedData.original(
            members.stream().flatMap(member -> member.peerUrls().stream()).toList(), cluster));
  }

  /** No etcd starts on a damaged database, so it may stay unknown whose that is. */
  private static List<Member> members(Path data, Optional<DiskContent> content) throws IOException {
    Path database = data.resolve("member/snap/db");
    try {
      return StoredMembers.read(database);
    } catch (IOException e) {
      if (content.filter(disk -> disk.database().isEmpty()).isPresent()) {
        return List.of();
      }
      throw new IOException("%s cannot be read: %s".formatted(database, e.getMessage()), e);
    }
  }

  /** The names end up in a status. */
  private static String plain(String name) {
    return name.replaceAll("[^A-Za-z0-9._/-]", "?");
  }
}
