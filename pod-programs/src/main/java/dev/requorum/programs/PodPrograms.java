package dev.requorum.programs;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.programs.disk.DiskCommands;
import dev.requorum.programs.pod.PodFiles;
import dev.requorum.programs.volumes.VolumeCommands;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/** Runs the command that a pod of the operator's image was given. */
public record PodPrograms(PrintStream out, PrintStream err) {

  /**
   * Runs the command that the first word names. Returns its exit code; empty if there is no such
   * command.
   */
  public OptionalInt run(List<String> words) {
    return switch (words.get(0)) {
      case TaskCommands.READ_DISK,
          TaskCommands.PREPARE_DRAIN,
          TaskCommands.FINISH_DRAIN,
          TaskCommands.END_SESSIONS,
          TaskCommands.REMOVE_LOGINS ->
          OptionalInt.of(new DiskCommands(PodFiles.POD.message(), out, err).run(words));
      case TaskCommands.COPY_DIRECTORY,
          TaskCommands.COPY_AND_COMMIT,
          TaskCommands.REMOVE_DIRECTORY,
          TaskCommands.REMOVE_EARLIER_TRIES,
          TaskCommands.CHECK_DATA ->
          OptionalInt.of(new VolumeCommands(PodFiles.POD.message(), out, err).run(words));
      case TaskCommands.SAVE_SNAPSHOT,
          TaskCommands.MAKE_BACKUP,
          TaskCommands.FETCH_BACKUP,
          TaskCommands.TOP_UP,
          TaskCommands.SHIP_LOG,
          TaskCommands.RESTORE_KEYS,
          TaskCommands.KEY_HISTORY,
          TaskCommands.LIST_BACKUPS ->
          OptionalInt.of(new BackupCommands(PodFiles.POD, out, err).run(words));
      case TaskCommands.STAND_BY -> {
        Uninterruptibles.sleepUninterruptibly(Duration.ofHours(1));
        yield OptionalInt.of(0);
      }
      default -> OptionalInt.empty();
    };
  }
}
