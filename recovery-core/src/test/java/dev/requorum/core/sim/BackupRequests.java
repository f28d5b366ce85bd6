package dev.requorum.core.sim;

import dev.requorum.core.backup.BackupRequest;
import dev.requorum.core.backup.BackupRequest.Answer;
import dev.requorum.core.backup.BackupRequest.Phase;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The requests for a backup. Somebody who gets Succeeded relies on that backup. */
final class BackupRequests {
  private final Map<String, BackupRequest> open = new LinkedHashMap<>();
  private final Map<String, BitSet> acknowledgedBefore = new HashMap<>();
  private final World world;

  BackupRequests(World world) {
    this.world = world;
  }

  void ask() {
    String id = "request-" + acknowledgedBefore.size();
    acknowledgedBefore.put(id, (BitSet) world.lives.newest.required.clone());
    open.put(id, new BackupRequest(id, false));
  }

  List<BackupRequest> open() {
    return List.copyOf(open.values());
  }

  void answer(Answer answer) {
    if (answer.phase() == Phase.PENDING || answer.phase() == Phase.RUNNING) {
      open.replace(answer.id(), new BackupRequest(answer.id(), answer.phase() == Phase.RUNNING));
    } else if (open.remove(answer.id()) != null) {
      world.report.count("requests for a backup: " + answer.phase());
      answer
          .backup()
          .ifPresent(
              backup -> world.checks.backups.answers(acknowledgedBefore.get(answer.id()), backup));
    }
  }
}
