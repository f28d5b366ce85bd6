package dev.requorum.programs.keys;

import dev.requorum.core.keys.Batches;
import dev.requorum.jetcd.EtcdChannels;
import dev.requorum.jetcd.MemberPrefix;
import dev.requorum.jetcd.MemberRevisions;
import dev.requorum.jetcd.StoredKey;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.keys.KeyOrder;
import dev.requorum.ports.keys.KeyPlan;
import dev.requorum.ports.keys.KeyReport;
import dev.requorum.ports.record.Replayed;
import dev.requorum.ports.task.Moment;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.programs.fetch.FetchBackupCommand;
import dev.requorum.programs.log.PrefixReplay;
import dev.requorum.programs.pod.BackupFailure;
import dev.requorum.programs.pod.PodFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Makes the plan of a restore of keys, or finds the writes of an approved one again, and makes
 * them.
 */
record KeyRestore(KeyOrder.WithSource order, PodFiles place) {

  /** Decides when writes may be made. */
  interface Approver {
    /** Gets the state before each transaction. It waits for a moment before it says no. */
    boolean allows(KeyReport report) throws InterruptedException;
  }

  /** Returns when no write is left. */
  KeyReport run(Approver approver) throws IOException, InterruptedException {
    try (EtcdChannels channels = place.channels();
        LivePrefix live = new LivePrefix(order.keys(), channels);
        PlannedWrites writes = new PlannedWrites(place.scratch())) {
      KeyWriter writer = new KeyWriter(plan(writes, live), writes, live, batches());
      live.insisting(writer::catchUp);
      while (!writer.report().hasNoWriteLeft()) {
        if (approver.allows(writer.report())) {
          TimeUnit.NANOSECONDS.sleep(
              Batches.pauseAfter(live.insisting(writer::writeSome)).toNanos());
        } else {
          live.insisting(writer::catchUp);
        }
      }
      return writer.report();
    } catch (PortFailure e) {
      throw new BackupFailure(TaskCommands.INTERRUPTED, String.valueOf(e.getMessage()));
    } catch (MemberPrefix.Compacted e) {
      String why = "etcd has compacted the revision of the plan";
      throw order.keys().approved().isPresent()
          ? new BackupFailure(why + ". Ask again for a new plan", e)
          : new BackupFailure(TaskCommands.INTERRUPTED, why);
    }
  }

  private KeyPlan plan(PlannedWrites writes, LivePrefix live)
      throws IOException, MemberPrefix.Compacted, InterruptedException {
    FetchBackupCommand.Fetched former = readFormer(writes);
    Optional<KeyPlan> approved = order.keys().approved();
    MemberRevisions.Confirmed now = live.insisting(() -> live.member().confirmed());
    long comparedAt = approved.map(KeyPlan::comparedAt).orElse(now.revision());
    live.member().forEach(comparedAt, writes::addPresent);
    KeyPlan.Counts counts = writes.compare(order.keys().mode(), batches());
    if (approved
        .filter(plan -> !plan.keys().equals(counts) || plan.bytes() != writes.bytes())
        .isPresent()) {
      throw new BackupFailure(
          "the data gives another plan than the approved one. Ask again for a new plan");
    }
    Replayed end = former.replayed();
    boolean byTime = order.source().upTo().flatMap(Moment::at).isPresent();
    return approved.orElse(
        new KeyPlan(
            former.backup().file(),
            end.revision(),
            end.receivedAt().orElse(former.backup().takenAt()),
            end.stoppedBy().filter(any -> byTime),
            now.cluster().toString(),
            comparedAt,
            counts,
            writes.bytes()));
  }

  private FetchBackupCommand.Fetched readFormer(PlannedWrites writes) throws IOException {
    byte[] prefix = HexFormat.of().parseHex(order.keys().prefix());
    byte[] target = HexFormat.of().parseHex(order.keys().target());
    var replay =
        new PrefixReplay(
            ByteBuffer.wrap(prefix),
            (position, stored) -> {
              StoredKey key = StoredKey.parse(stored);
              ByteBuffer rest = key.name().slice().position(prefix.length);
              writes.addFormer(
                  key,
                  ByteBuffer.allocate(target.length + rest.remaining())
                      .put(target)
                      .put(rest)
                      .flip());
            });
    FetchBackupCommand.Fetched former =
        new FetchBackupCommand(order.source(), order.starts()).read(replay, place);
    if (!former.backup().uid().equals(order.keys().clusterUid())) {
      throw new BackupFailure(
          "the last backup before that moment is of a former cluster with this name. Start a new cluster from it");
    }
    return former;
  }

  private Batches batches() {
    return new Batches(order.keys().limits());
  }
}
