package dev.requorum.programs.volumes;

import static com.google.common.base.Verify.verify;
import static dev.requorum.ports.task.DirectoryNames.TOP;
import static dev.requorum.ports.task.DirectoryNames.isDirectory;
import static dev.requorum.ports.task.DirectoryNames.isLeaf;
import static dev.requorum.ports.task.TaskCommands.CHECK_DATA;
import static dev.requorum.ports.task.TaskCommands.COPY_DIRECTORY;
import static dev.requorum.ports.task.TaskCommands.REMOVE_DIRECTORY;
import static dev.requorum.ports.task.TaskCommands.REMOVE_EARLIER_TRIES;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.common.base.VerifyException;
import com.google.common.io.MoreFiles;
import dev.requorum.core.bootstrap.BootstrapTry;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.programs.disk.Drain;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/**
 * Copies, removes and checks the data directories of etcd on a volume. Pods run these commands.
 *
 * @param message the file for the container's termination message
 */
public record VolumeCommands(Path message, PrintStream out, PrintStream err) {

  static final int DONE = 0;

  /** A part of the work may be done. */
  static final int FAILED = 1;

  /** Nothing was changed. */
  static final int REFUSED = 2;

  /** What etcd writes in its data directory. */
  private static final String MEMBER = "member";

  private static final String NAMES = "must be names of directories, such as 20261125-034918-0-1";

  private static final Map<String, String> USAGE =
      Map.of(
          COPY_DIRECTORY,
          """
          usage: copy-directory MOUNT FROM INTO
          Copies the data directory FROM of etcd to INTO. Both are names of directories in
          MOUNT. FROM may be . for MOUNT itself.
          """,
          TaskCommands.COPY_AND_COMMIT,
          """
          usage: copy-and-commit MOUNT FROM INTO
          Copies as copy-directory does, and marks the whole log of the copy as committed.
          """,
          REMOVE_DIRECTORY,
          """
          usage: remove-directory MOUNT DIRECTORY IN_USE
          Removes a former data directory of etcd. DIRECTORY and IN_USE, which stays, are names
          of directories in MOUNT, or . for MOUNT itself.
          """,
          REMOVE_EARLIER_TRIES,
          """
          usage: remove-earlier-tries MOUNT DIRECTORY
          Removes the directories in MOUNT that are named like DIRECTORY, but end with a lower
          number. Earlier tries of a bootstrap wrote them.
          """,
          CHECK_DATA,
          """
          usage: check-data MOUNT DIRECTORY NAMESPACE NAME
          Lists the data directories of etcd on the volume at MOUNT, those named DIRECTORY first,
          and tells which are copies of those of another cluster than NAMESPACE/NAME.
          """);

  /** Runs the command that the first word names, and returns its exit code. */
  public int run(List<String> words) {
    String name = words.get(0);
    boolean complete =
        switch (name) {
          case CHECK_DATA -> words.size() == 5 && isDirectory(words.get(2));
          case REMOVE_EARLIER_TRIES ->
              words.size() == 3 && BootstrapTry.of(words.get(2)).isPresent();
          default -> words.size() == 4;
        };
    if (!complete) {
      err.print(USAGE.get(name));
      return REFUSED;
    }
    Path mount = Path.of(words.get(1)).toAbsolutePath().normalize();
    try {
      return switch (name) {
        case COPY_DIRECTORY -> copy(mount, words.get(2), words.get(3));
        case TaskCommands.COPY_AND_COMMIT -> copyAndCommit(mount, words.get(2), words.get(3));
        case REMOVE_DIRECTORY -> remove(mount, words.get(2), words.get(3));
        case REMOVE_EARLIER_TRIES ->
            removeTries(mount, BootstrapTry.of(words.get(2)).orElseThrow());
        default ->
            check(
                new VolumeListing(mount, words.get(2), new ClusterRef(words.get(3), words.get(4))));
      };
    } catch (VerifyException refusal) {
      String undone = name.startsWith("copy") ? "copied" : "removed";
      err.printf("%s: %s. Nothing was %s%n", name, refusal.getMessage(), undone);
      return REFUSED;
    }
  }

  /**
   * Makes the copy on which {@code --force-new-cluster} works, and flushes it to the disk. It only
   * reads the original, and never writes to an existing directory. No etcd may run on the original.
   */
  private int copy(Path mount, String original, String copy) {
    verify(isDirectory(original) && isLeaf(copy), "FROM and INTO %s", NAMES);
    Path from = mount.resolve(original).normalize().resolve(MEMBER);
    Path into = mount.resolve(copy);
    verify(Files.isDirectory(from, NOFOLLOW_LINKS), "%s does not exist", from);
    verify(!Files.exists(into, NOFOLLOW_LINKS), "%s exists already", into);
    try {
      Files.copy(from, into, StandardCopyOption.COPY_ATTRIBUTES, NOFOLLOW_LINKS);
      copyTree(from, into.resolve(MEMBER));
      flush(into, StandardOpenOption.READ);
      flush(mount, StandardOpenOption.READ);
      out.printf("copied %s into %s%n", from, into);
      return DONE;
    } catch (IOException e) {
      err.printf("%s: %s could not be copied into %s: %s%n", COPY_DIRECTORY, from, into, e);
      return FAILED;
    }
  }

  private int copyAndCommit(Path mount, String original, String copy) {
    verify(isDirectory(original) && isLeaf(copy), "FROM and INTO %s", NAMES);
    try {
      Drain.mustBeCommittable(mount.resolve(original));
      int copied = copy(mount, original, copy);
      if (copied == DONE) {
        Drain.commit(mount.resolve(copy));
      }
      return copied;
    } catch (IOException e) {
      err.println(e.getMessage());
      return TaskCommands.NOT_DRAINED;
    }
  }

  /** With the permissions and, if allowed, the owner. */
  private static void copyTree(Path from, Path to) throws IOException {
    boolean directory = Files.isDirectory(from, NOFOLLOW_LINKS);
    if (!directory && !Files.isRegularFile(from, NOFOLLOW_LINKS)) {
      throw new IOException(from + " is not a regular file");
    }
    Files.copy(from, to, StandardCopyOption.COPY_ATTRIBUTES, NOFOLLOW_LINKS);
    if (directory) {
      for (Path child : MoreFiles.listFiles(from)) {
        copyTree(child, to.resolve(child.getFileName()));
      }
    }
    flush(to, directory ? StandardOpenOption.READ : StandardOpenOption.WRITE);
  }

  private static void flush(Path path, StandardOpenOption mode) throws IOException {
    try (FileChannel channel = FileChannel.open(path, mode)) {
      channel.force(true);
    }
  }

  /**
   * Refuses to remove the data in use, a link, and anything that is not directly in the mount. It
   * follows no links. Of the top directory it removes only what is etcd's.
   */
  private int remove(Path mount, String former, String current) {
    verify(isDirectory(former) && isDirectory(current), "DIRECTORY and IN_USE %s, or .", NAMES);
    Path target = mount.resolve(former.equals(TOP) ? MEMBER : former).normalize();
    Path inUse = mount.resolve(current.equals(TOP) ? MEMBER : current).normalize();
    boolean inMount = mount.equals(target.getParent()) && mount.equals(inUse.getParent());
    verify(inMount, "%s is not directly in %s", target, mount);
    verify(!target.startsWith(inUse) && !inUse.startsWith(target), "%s is in use", target);
    verify(Files.isDirectory(mount), "%s is not a directory", mount);
    if (!Files.exists(target, NOFOLLOW_LINKS)) {
      out.printf("%s does not exist%n", target);
      return DONE;
    }
    verify(Files.isDirectory(target, NOFOLLOW_LINKS), "%s is not a directory", target);
    try {
      MoreFiles.deleteRecursively(target);
      out.printf("removed %s%n", target);
      return DONE;
    } catch (IOException e) {
      err.printf("%s: %s could not be removed: %s%n", REMOVE_DIRECTORY, target, e);
      return FAILED;
    }
  }

  private int removeTries(Path mount, BootstrapTry current) {
    try {
      for (Path found : MoreFiles.listFiles(mount)) {
        String name = found.getFileName().toString();
        if (current.mayRemove(name) && remove(mount, name, current.directory()) != DONE) {
          return FAILED;
        }
      }
      return DONE;
    } catch (IOException e) {
      err.printf("%s: %s cannot be read: %s%n", REMOVE_EARLIER_TRIES, mount, e);
      return FAILED;
    }
  }

  private int check(VolumeListing listing) {
    try {
      String found = listing.json();
      out.println(found);
      Files.writeString(message, found);
      return DONE;
    } catch (IOException e) {
      err.println(e instanceof FileSystemException ? e.toString() : e.getMessage());
      return FAILED;
    }
  }
}
