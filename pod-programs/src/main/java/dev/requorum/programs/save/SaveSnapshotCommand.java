package dev.requorum.programs.save;

import dev.requorum.jetcd.EtcdChannels;
import dev.requorum.jetcd.MemberContent;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.task.BackupReport.Work;
import dev.requorum.ports.task.SaveOrder;
import dev.requorum.programs.compare.Proof;
import dev.requorum.programs.compare.Voters;
import dev.requorum.programs.pod.BackupFailure;
import dev.requorum.programs.pod.Json;
import dev.requorum.programs.pod.PodFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;

/**
 * {@code save-snapshot}: saves a snapshot of a member, and compares it with all voters at once. The
 * first container of a backup's pod runs it, and leaves the result beside the snapshot.
 *
 * <p>Whatever stands in the way, it tries again with the next member: a compaction, a member that
 * fails, or one whose data differs from that of the majority. The last snapshot is kept even if it
 * could not be compared.
 */
public record SaveSnapshotCommand(SaveOrder order) {

  private static final int TRIES = 4;

  public void run(PodFiles place) throws IOException {

    try (var progress = new BackupProgress(Work.SAVING, place);
        EtcdChannels channels = place.channels()) {
      var all =
          new Voters(
              new MemberContent(channels),
              order.voters(),
              Voters.endpoints(order.cluster(), order.sources()));
      Files.writeString(place.proof(), Json.write(save(all, place.snapshot(), progress)));
    }
  }

  private static Proof save(Voters voters, Path snapshot, BackupProgress progress)
      throws IOException {
    Deque<MemberEndpoint> usable = new ArrayDeque<>(voters.running());
    String failure = "no voter runs";
    int compared = 0;
    while (!usable.isEmpty()) {
      MemberEndpoint source = usable.remove();
      try {
        voters.content().catchUp(source);
        voters
            .content()
            .saveSnapshot(source, snapshot, (bytes, of) -> progress.at(Work.SAVING, bytes, of));
        Proof proof = Proof.of(snapshot, Set.of(source.name()), voters);
        compared++;
        if (compared == TRIES || proof.leavesNothingOpen(voters.running().size())) {
          return proof;
        }
        usable.add(source);
      } catch (BackupFailure | PortFailure | IOException e) {
        failure = "%s: %s".formatted(source.name(), e.getMessage());
      }
    }
    throw new BackupFailure("no member gave a usable snapshot. The last one was " + failure);
  }
}
