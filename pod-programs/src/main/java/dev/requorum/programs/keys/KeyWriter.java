package dev.requorum.programs.keys;

import dev.requorum.core.keys.Batches;
import dev.requorum.core.keys.OpenWrites;
import dev.requorum.jetcd.MemberPrefix;
import dev.requorum.jetcd.MemberRevisions;
import dev.requorum.jetcd.StoredKey;
import dev.requorum.ports.keys.KeyPlan;
import dev.requorum.ports.keys.KeyReport;
import dev.requorum.ports.task.TaskCommands;
import dev.requorum.programs.pod.BackupFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Makes the writes of a plan. Before each transaction, it reads all that has changed in the prefix
 * since.
 */
final class KeyWriter {
  private final KeyPlan plan;
  private final PlannedWrites writes;
  private final LivePrefix live;
  private final Batches batches;
  private final OpenWrites open = new OpenWrites();

  /**
   * The writes that were taken from the plan, by their numbers. The last may not fit into the
   * transaction.
   */
  private final Map<Integer, MemberPrefix.Write> taken = new LinkedHashMap<>();

  private long revision;

  KeyWriter(KeyPlan plan, PlannedWrites writes, LivePrefix live, Batches batches) {
    this.plan = plan;
    this.writes = writes;
    this.live = live;
    this.batches = batches;
    revision = plan.comparedAt();
  }

  /** Reads the changes up to now. */
  KeyReport catchUp() throws MemberPrefix.Compacted {
    MemberRevisions.Confirmed now = live.member().confirmed();
    if (!now.cluster().toString().equals(plan.clusterId()) || now.revision() < revision) {
      throw new BackupFailure(TaskCommands.INTERRUPTED, "the cluster was rebuilt after the plan");
    }
    live.watch(revision).readUpTo(now.revision(), this::note);
    revision = now.revision();
    return report();
  }

  KeyReport report() {
    return new KeyReport(plan, open.progress(revision));
  }

  private void note(StoredKey change) throws IOException {
    OptionalInt write = writes.numberOf(change.name());
    if (write.isPresent()) {
      open.note(
          write.getAsInt(),
          change.revision(),
          !change.leased() && change.content().equals(writes.get(write.getAsInt()).value()));
    }
  }

  /** Sends the next transaction, if a write is left. Returns how long etcd took for it. */
  Duration writeSome() throws IOException, MemberPrefix.Compacted {
    if (catchUp().hasNoWriteLeft()) {
      return Duration.ZERO;
    }
    List<MemberPrefix.Write> batch = nextBatch();
    long start = System.nanoTime();
    live.member().write(batch);
    return Duration.ofNanos(System.nanoTime() - start);
  }

  private List<MemberPrefix.Write> nextBatch() throws IOException {
    taken.keySet().removeIf(number -> !open.isOpen(number));
    long weight = taken.values().stream().mapToLong(KeyWriter::weight).sum();
    while (batches.takes(taken.size(), weight)) {
      OptionalInt next = writes.next();
      if (next.isEmpty()) {
        return List.copyOf(taken.values());
      }
      if (open.isOpen(next.getAsInt())) {
        MemberPrefix.Write write = writes.get(next.getAsInt());
        taken.put(next.getAsInt(), write);
        weight += weight(write);
      }
    }
    return List.copyOf(taken.values()).subList(0, taken.size() - 1);
  }

  private static long weight(MemberPrefix.Write write) {
    return Batches.weight(
        write.name().remaining(), write.value().map(ByteBuffer::remaining).orElse(0));
  }
}
