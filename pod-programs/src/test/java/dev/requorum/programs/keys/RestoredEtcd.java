package dev.requorum.programs.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import dev.requorum.ports.keys.KeyMode;
import dev.requorum.ports.keys.KeyOrder;
import dev.requorum.ports.keys.KeyPlan;
import dev.requorum.ports.keys.TxnLimits;
import dev.requorum.ports.task.FetchOrder;
import dev.requorum.ports.task.KnownStarts;
import dev.requorum.ports.task.Moment;
import dev.requorum.programs.log.LoneEtcd;
import dev.requorum.programs.pod.PodFiles;
import dev.requorum.programs.ship.LoggedEtcd;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.PutRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A real etcd with small limits, its bucket, and the pods that restore its keys. Text has one
 * character for each byte.
 */
final class RestoredEtcd implements AutoCloseable {
  final LoggedEtcd logged;
  final long lease;
  private final Path scratch;
  private final String version;
  private final TxnLimits limits;

  record Asked(String prefix, String target, KeyMode mode, long revision) {}

  RestoredEtcd(String version, Path scratch, int requestBytes) throws IOException {
    this.scratch = scratch;
    this.version = version;
    limits = new TxnLimits(3, requestBytes);
    logged =
        new LoggedEtcd(
            version,
            scratch,
            "--bcrypt-cost=4",
            "--max-txn-ops=3",
            "--max-request-bytes=" + requestBytes);
    lease =
        LeaseGrpc.newBlockingStub(logged.etcd.channel)
            .withWaitForReady()
            .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(9999).build())
            .getID();
  }

  long revision() {
    return logged.etcd.confirmed().revision();
  }

  /** Returns the former value. One that begins with L gets a lease, and none deletes the key. */
  Optional<String> set(String key, Optional<String> value) {
    ByteString name = ByteString.copyFrom(key, ISO_8859_1);
    Stream<KeyValue> former =
        value.isEmpty()
            ? logged
                .keys
                .deleteRange(DeleteRangeRequest.newBuilder().setKey(name).setPrevKv(true).build())
                .getPrevKvsList()
                .stream()
            : Stream.of(
                logged
                    .keys
                    .put(
                        PutRequest.newBuilder()
                            .setKey(name)
                            .setValue(ByteString.copyFrom(value.get(), ISO_8859_1))
                            .setLease(value.get().startsWith("L") ? lease : 0)
                            .setPrevKv(true)
                            .build())
                    .getPrevKv());
    return former
        .filter(one -> one.getVersion() > 0)
        .map(one -> one.getValue().toString(ISO_8859_1))
        .findAny();
  }

  void put(String key, String value) {
    set(key, Optional.of(value));
  }

  Map<String, String> at(long revision) {
    Map<String, String> keys = new TreeMap<>();
    logged
        .etcd
        .keysAt(revision)
        .forEach(
            one ->
                keys.put(one.getKey().toString(ISO_8859_1), one.getValue().toString(ISO_8859_1)));
    return keys;
  }

  long backUp() throws IOException {
    return logged.etcd.backUp(logged.bucket, LoggedEtcd.TIMELINE, scratch).revision();
  }

  KeyRestore pod(Asked asked, Optional<KeyPlan> approved) throws IOException {
    Path pod = Files.createTempDirectory(scratch, "pod");
    var keys =
        new KeyOrder(
            LoneEtcd.CLUSTER,
            "uid",
            Map.of("demo-0", logged.etcd.endpoint.clientUrl()),
            hex(asked.prefix()),
            hex(asked.target()),
            asked.mode(),
            limits,
            approved);
    var source =
        new FetchOrder(
            logged.destination,
            approved.map(KeyPlan::file),
            Optional.of(LoneEtcd.CLUSTER),
            Optional.empty(),
            version,
            Optional.empty(),
            List.of(),
            Optional.of(new Moment(Optional.empty(), OptionalLong.of(asked.revision()))));
    return new KeyRestore(
        new KeyOrder.WithSource(keys, source, KnownStarts.NONE),
        new PodFiles(pod, pod.resolve("client"), pod.resolve("message")));
  }

  static String hex(String text) {
    return HexFormat.of().formatHex(text.getBytes(ISO_8859_1));
  }

  @Override
  public void close() {
    logged.close();
  }
}
