package dev.requorum.jetcd;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import dev.requorum.ports.PortFailure;
import dev.requorum.ports.etcd.ClusterId;
import dev.requorum.ports.etcd.MemberEndpoint;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reads and writes the keys of one prefix through one member. It needs no right on any other key.
 * Methods throw {@link PortFailure} if the member refuses, has no leader, or does not answer.
 *
 * @param prefix not empty, and without 0xff at its end
 */
public record MemberPrefix(EtcdChannels channels, MemberEndpoint member, ByteBuffer prefix) {
  static final Duration BOUND = Duration.ofSeconds(10);
  private static final int LARGEST_ANSWER = 16 << 20;
  private static final int USUAL_ANSWER = 1 << 20;
  private static final int MOST_KEYS = 2048;

  /** etcd no longer has a revision that was asked for. */
  public static final class Compacted extends Exception {
    private static final long serialVersionUID = 1L;
  }

  public interface Receiver {
    void accept(StoredKey key) throws IOException;
  }

  /**
   * @param value empty to delete the key
   * @param ifRevision that of the last change of the key; 0 if it must be missing
   */
  public record Write(ByteBuffer name, Optional<ByteBuffer> value, long ifRevision) {}

  /** Makes a linearizable read. */
  public MemberRevisions.Confirmed confirmed() {
    ResponseHeader header =
        call(
                KVGrpc.getRangeMethod(),
                RangeRequest.newBuilder().setKey(start()).setCountOnly(true).build())
            .getHeader();
    return new MemberRevisions.Confirmed(
        new ClusterId(header.getClusterId()), header.getRevision());
  }

  /** Passes on the keys that it had at this revision. */
  public void forEach(long revision, Receiver each) throws IOException, Compacted {
    var request =
        RangeRequest.newBuilder()
            .setKey(start())
            .setRangeEnd(end())
            .setRevision(revision)
            .setLimit(1);
    while (true) {
      RangeResponse page = page(request);
      for (KeyValue key : page.getKvsList()) {
        each.accept(StoredKey.of(key));
      }
      if (!page.getMore()) {
        return;
      }
      long count = page.getKvsCount();
      request
          .setKey(
              page.getKvs(page.getKvsCount() - 1).getKey().concat(ByteString.copyFrom(new byte[1])))
          .setLimit(
              Longs.constrainToRange(
                  count * USUAL_ANSWER / page.getSerializedSize(),
                  1,
                  Math.min(4 * count, MOST_KEYS)));
    }
  }

  /** etcd limits an answer only by the number of its keys. */
  private RangeResponse page(RangeRequest.Builder request) throws Compacted {
    try {
      return call(KVGrpc.getRangeMethod(), request.build());
    } catch (PortFailure e) {
      String why = String.valueOf(e.getMessage());
      if (why.contains("required revision has been compacted")) {
        throw new Compacted();
      }
      if (request.getLimit() > 1
          && (why.contains("exceeds maximum size") || why.contains("larger than max"))) {
        return page(request.setLimit(1));
      }
      throw e;
    }
  }

  /**
   * Makes all writes, or none if the condition of one fails. After a failure, etcd may still make
   * them.
   */
  public void write(List<Write> writes) {
    var txn = TxnRequest.newBuilder();
    for (Write write : writes) {
      ByteString key = ByteString.copyFrom(write.name().duplicate());
      txn.addCompare(
          Compare.newBuilder()
              .setKey(key)
              .setTarget(Compare.CompareTarget.MOD)
              .setResult(Compare.CompareResult.EQUAL)
              .setModRevision(write.ifRevision()));
      txn.addSuccess(
          write
              .value()
              .map(
                  value ->
                      RequestOp.newBuilder()
                          .setRequestPut(
                              PutRequest.newBuilder()
                                  .setKey(key)
                                  .setValue(ByteString.copyFrom(value.duplicate()))))
              .orElseGet(
                  () ->
                      RequestOp.newBuilder()
                          .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key))));
    }
    var unused = call(KVGrpc.getTxnMethod(), txn.build());
  }

  ByteString start() {
    return ByteString.copyFrom(prefix.duplicate());
  }

  ByteString end() {
    byte[] end = start().toByteArray();
    end[end.length - 1]++;
    return ByteString.copyFrom(end);
  }

  private <Q, R> R call(MethodDescriptor<Q, R> method, Q request) {
    TimeLimit limit = TimeLimit.of(BOUND);
    try (MemberChannel channel = channels.open(member)) {
      channel.acceptAnswersOf(LARGEST_ANSWER);
      return EtcdErrors.orFail(
          "ask " + member.name(),
          limit.answer(channel.fact(channel.order(method, request, limit), limit)));
    }
  }
}
