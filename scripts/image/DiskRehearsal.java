import dev.requorum.ports.task.TaskCommands;
import dev.requorum.programs.PodPrograms;
import dev.requorum.programs.disk.DiskCommands;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs commands of the pods for which a rebuild waits, so that Java can record which classes they
 * need.
 *
 * <p>Argument: a data directory of etcd, which is changed.
 */
final class DiskRehearsal {

  public static void main(String[] arguments) {
    String data = arguments[0];
    DiskCommands disk = new DiskCommands(Path.of(data, "message"), System.out, System.err);
    mustSucceed(disk.run(List.of(TaskCommands.READ_DISK, data, "thorough")));
    mustSucceed(
        new PodPrograms(System.out, System.err)
            .run(List.of(TaskCommands.PREPARE_DRAIN, data, data + "/copy"))
            .orElseThrow());
    mustSucceed(disk.run(List.of(TaskCommands.END_SESSIONS, data, "600")));
  }

  private static void mustSucceed(int exitCode) {
    if (exitCode != 0) {
      System.exit(exitCode);
    }
  }
}
