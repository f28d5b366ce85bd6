package dev.requorum.programs;

import dev.requorum.core.backup.BackupName;
import dev.requorum.ports.ClusterRef;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.keys.HistoryOrder;
import dev.requorum.ports.keys.KeyOrder;
import dev.requorum.ports.task.BackupDescription;
import dev.requorum.ports.task.Destination;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.ports.task.KnownStarts;
import dev.requorum.ports.task.SaveOrder;
import dev.requorum.ports.task.ShipOrder;
import dev.requorum.ports.task.StoreOrder;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.ports.task.TopUpOrder;
import dev.requorum.programs.bucket.Bucket;
import dev.requorum.programs.bucket.Catalog;
import dev.requorum.programs.fetch.FetchBackupCommand;
import dev.requorum.programs.keys.HistoryCommand;
import dev.requorum.programs.keys.RestoreKeysCommand;
import dev.requorum.programs.pod.BackupFailure;
import dev.requorum.programs.pod.Json;
import dev.requorum.programs.pod.PodFiles;
import dev.requorum.programs.save.MakeBackupCommand;
import dev.requorum.programs.save.SaveSnapshotCommand;
import dev.requorum.programs.ship.ShipLogCommand;
import dev.requorum.programs.topup.TopUpCommand;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;

/** Runs a command of a pod that makes, fetches or lists backups. */
public record BackupCommands(PodFiles place, PrintStream out, PrintStream err) {

  private static final String ROW = "%-22s %-12s %-10s %-9s %s%n";

  /** The arguments of the commands that print for people. */
  private static final Map<String, String> LISTINGS =
      Map.of(
          TaskCommands.LIST_BACKUPS,
          "DESTINATION NAMESPACE NAME",
          TaskCommands.KEY_HISTORY,
          "key|prefix HEX SINCE");

  /** Runs the command that the first word names, and returns its exit code. */
  public int run(List<String> words) {
    String name = words.get(0);
    boolean lists = LISTINGS.containsKey(name);
    if (words.size() != (lists ? 4 : 2)) {
      err.printf("usage: %s %s%n", name, LISTINGS.getOrDefault(name, "ORDER"));
      return 2;
    }
    String json = words.get(1);
    try {
      switch (name) {
        case TaskCommands.SAVE_SNAPSHOT ->
            new SaveSnapshotCommand(Json.read(json, SaveOrder.class)).run(place);
        case TaskCommands.MAKE_BACKUP ->
            new MakeBackupCommand(Json.read(json, StoreOrder.class)).run(place);
        case TaskCommands.FETCH_BACKUP ->
            new FetchBackupCommand(
                    Json.read(json, FetchOrder.class), Json.read(json, KnownStarts.class))
                .run(place);
        case TaskCommands.TOP_UP ->
            new TopUpCommand(Json.read(json, TopUpOrder.class), TopUpCommand.PATIENCE).run(place);
        case TaskCommands.SHIP_LOG ->
            new ShipLogCommand(
                    Json.read(json, ShipOrder.class), Json.read(json, KnownStarts.class).starts())
                .run(place);
        case TaskCommands.RESTORE_KEYS ->
            new RestoreKeysCommand(Json.read(json, KeyOrder.WithSource.class)).run(place);
        case TaskCommands.KEY_HISTORY ->
            new HistoryCommand(HistoryCommand.Question.of(words.subList(1, 4)), out)
                .run(
                    Json.read(
                        System.getenv().getOrDefault(TaskCommands.HISTORY_ORDER, ""),
                        HistoryOrder.class));
        default -> list(Json.read(json, Destination.class), words.get(2), words.get(3));
      }
      return 0;
    } catch (BackupFailure | PortFailure | IOException e) {
      err.println(e.getMessage());
      try {
        if (!lists) {
          place.say(String.valueOf(e.getMessage()));
        }
      } catch (IOException unwritten) {
        err.println("no termination message could be written: " + unwritten);
      }
      return e instanceof BackupFailure failure ? failure.exitCode() : 1;
    }
  }

  private void list(Destination destination, String namespace, String cluster) {
    try (Bucket bucket = new Bucket(destination)) {
      Catalog catalog = new Catalog(bucket);
      List<BackupName> backups = catalog.of(new ClusterRef(namespace, cluster));
      out.printf(ROW, "TAKEN", "REVISION", "ETCD", "MB", "FILE");
      for (BackupName name : backups) {
        BackupDescription one = catalog.describe(name);
        String megabytes = "%.1f".formatted(one.fileBytes() / 1e6);
        String file = one.file() + (one.notCompared().isEmpty() ? "" : " (not compared)");
        out.printf(ROW, one.takenAt(), one.revision(), one.etcdVersion(), megabytes, file);
      }
    }
  }
}
