package dev.requorum.jetcd;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.requorum.ports.Fact;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.DataHash;
import dev.requorum.ports.etcd.MemberEndpoint;
import dev.requorum.ports.etcd.MemberId;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Asks members what they store. Each method asks one member, and throws {@link PortFailure} if it
 * does not answer or refuses.
 */
public record MemberContent(EtcdChannels channels) {

  /**
   * etcd reads its whole database for a hash, about a gigabyte a second. A pod that gets little CPU
   * also takes long to make its first connection.
   */
  private static final Duration BOUND = Duration.ofMinutes(2);

  private static final Duration SNAPSHOT_BOUND = Duration.ofMinutes(30);
  private static final Duration STATUS_BOUND = Duration.ofSeconds(3);
  private static final long NEWEST = 0;

  /** The last revision that the member has. */
  public long revision(MemberEndpoint member) {
    return status(member).getHeader().getRevision();
  }

  /** Returns if the member serves clients, even if it refuses this one. */
  public void requireServing(MemberEndpoint member) {
    Fact<Long> answer = startRevision(member).join();
    if (answer.why().filter(EtcdErrors::isDenial).isEmpty()) {
      EtcdErrors.orFail("ask " + member.name(), answer);
    }
  }

  /** Whether the member follows a leader, so that there is a quorum. */
  public boolean hasLeader(MemberEndpoint member) {
    return status(member).getLeader() != 0;
  }

  /**
   * The hash of what the member stores at that revision. For the revision of a compaction, etcd
   * answers with a hash from before it, of history that is gone. It does not if it is asked for its
   * newest revision, so this asks that way while it can.
   */
  public DataHash hash(MemberEndpoint member, long revision) {
    revision(member); // fails within seconds if the member does not answer
    return EtcdErrors.orFail("ask " + member.name(), startHash(member, revision).join()).hash();
  }

  /**
   * Waits until the member has applied all that was committed before. A snapshot does not wait for
   * that, but a linearizable request does. A member without a quorum refuses it within seconds.
   */
  public void catchUp(MemberEndpoint member) {
    ask(member, ClusterGrpc.getMemberListMethod(), MemberChannel.LINEARIZABLE, BOUND);
  }

  /** Learns how far a snapshot is. */
  public interface SnapshotProgress {
    void saved(long bytes, long of);
  }

  /**
   * Writes the member's database to a file, as {@code etcdctl snapshot save} does. The thread of
   * the connections writes it, so other calls of these channels wait for the disk.
   *
   * @throws IOException if the file cannot be written
   */
  public void saveSnapshot(MemberEndpoint member, Path file) throws IOException {
    saveSnapshot(member, file, (bytes, of) -> {});
  }

  /** The same, and tells of each part in that thread. */
  public void saveSnapshot(MemberEndpoint member, Path file, SnapshotProgress progress)
      throws IOException {
    TimeLimit limit = TimeLimit.of(SNAPSHOT_BOUND);
    try (MemberChannel channel = channels.open(member);
        FileChannel out = FileChannel.open(file, CREATE, WRITE, TRUNCATE_EXISTING)) {
      channel
          .loggedIn(
              headers -> new SnapshotReceiver(out, progress).ask(channel, headers, limit), limit)
          .join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof UncheckedIOException unwritten) {
        throw unwritten.getCause();
      }
      throw new PortFailure("save a snapshot", EtcdErrors.describe(e, limit));
    }
  }

  /** A hash, and who gave it. */
  record Hashed(MemberId member, DataHash hash) {}

  /** Asks for the hash of all that the member has now, and returns at once. */
  CompletableFuture<Fact<DataHash>> startHash(MemberEndpoint member) {
    return askHash(member, NEWEST).thenApply(answer -> answer.map(Hashed::hash));
  }

  /** Asks as {@link #hash} does, and returns at once. */
  CompletableFuture<Fact<Hashed>> startHash(MemberEndpoint member, long revision) {
    return startRevision(member)
        .thenCompose(own -> askHash(member, own.equals(Fact.known(revision)) ? NEWEST : revision))
        .thenCompose(
            answer ->
                answer.value().filter(one -> one.hash().revision() != revision).isPresent()
                    ? askHash(member, revision)
                    : CompletableFuture.completedFuture(answer));
  }

  CompletableFuture<Fact<Long>> startRevision(MemberEndpoint member) {
    return start(
            member,
            MaintenanceGrpc.getStatusMethod(),
            StatusRequest.getDefaultInstance(),
            STATUS_BOUND)
        .thenApply(answer -> answer.map(status -> status.getHeader().getRevision()));
  }

  private CompletableFuture<Fact<Hashed>> askHash(MemberEndpoint member, long revision) {
    HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
    return start(member, MaintenanceGrpc.getHashKVMethod(), request, BOUND)
        .thenApply(answer -> answer.map(one -> read(one, revision)));
  }

  private static Hashed read(HashKVResponse answer, long asked) {
    long revision = asked == NEWEST ? answer.getHeader().getRevision() : asked;
    return new Hashed(
        new MemberId(answer.getHeader().getMemberId()),
        new DataHash(
            answer.getCompactRevision(), revision, Integer.toUnsignedLong(answer.getHash())));
  }

  private <Q, R> CompletableFuture<Fact<R>> start(
      MemberEndpoint member, MethodDescriptor<Q, R> method, Q request, Duration bound) {
    MemberChannel channel = channels.open(member);
    return channel
        .ask(method, request, TimeLimit.of(bound))
        .whenComplete((answer, failure) -> channel.close());
  }

  private StatusResponse status(MemberEndpoint member) {
    StatusRequest request = StatusRequest.getDefaultInstance();
    return ask(member, MaintenanceGrpc.getStatusMethod(), request, STATUS_BOUND);
  }

  private <Q, R> R ask(
      MemberEndpoint member, MethodDescriptor<Q, R> method, Q request, Duration bound) {
    return EtcdErrors.orFail("ask " + member.name(), channels.ask(member, method, request, bound));
  }
}
