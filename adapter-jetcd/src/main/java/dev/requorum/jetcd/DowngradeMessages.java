package dev.requorum.jetcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import dev.requorum.ports.etcd.DowngradeStatus;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.MethodDescriptor;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * Writes and reads the messages of etcd's downgrade by the numbers of their fields, because jetcd
 * 0.8.7 lacks them.
 */
final class DowngradeMessages {

  /** A StatusRequest has no field of its own, and a StatusResponse begins like the real answer. */
  static final MethodDescriptor<StatusRequest, StatusResponse> METHOD =
      MaintenanceGrpc.getStatusMethod().toBuilder()
          .setFullMethodName("etcdserverpb.Maintenance/Downgrade")
          .build();

  /** How etcd 3.5 refuses to cancel a downgrade that is not enabled. */
  static final String NOT_ENABLED = "etcdserver: no inflight downgrade job";

  private static final int ENABLE = 1;
  private static final int CANCEL = 2;
  private static final int STORAGE_VERSION = 11;
  private static final int DOWNGRADE_INFO = 13;

  private DowngradeMessages() {}

  static StatusRequest enable(String version) {
    return request(ENABLE, version);
  }

  static StatusRequest cancel() {
    return request(CANCEL, "");
  }

  private static StatusRequest request(int action, String version) {
    var fields =
        UnknownFieldSet.newBuilder()
            .addField(1, Field.newBuilder().addVarint(action).build())
            .addField(
                2, Field.newBuilder().addLengthDelimited(ByteString.copyFromUtf8(version)).build());
    return StatusRequest.newBuilder().setUnknownFields(fields.build()).build();
  }

  static Optional<DowngradeStatus> read(StatusResponse response) {
    String storage = field(response, STORAGE_VERSION).map(ByteString::toStringUtf8).orElse("");
    return field(response, DOWNGRADE_INFO)
        .map(info -> new DowngradeStatus(isEnabled(info), storage));
  }

  private static Optional<ByteString> field(StatusResponse response, int number) {
    return response.getUnknownFields().getField(number).getLengthDelimitedList().stream()
        .findFirst();
  }

  private static boolean isEnabled(ByteString info) {
    try {
      return UnknownFieldSet.parseFrom(info).getField(1).getVarintList().contains(1L);
    } catch (InvalidProtocolBufferException e) {
      throw new UncheckedIOException(e);
    }
  }
}
