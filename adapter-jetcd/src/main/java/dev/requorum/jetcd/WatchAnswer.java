package dev.requorum.jetcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * An answer of a watch whose events are parsed one at a time. Parsed all at once, small events take
 * five times their size.
 */
final class WatchAnswer {
  /** The call of a watch, with its answers as etcd sends them. */
  static final MethodDescriptor<WatchRequest, ByteString> WATCH =
      WatchGrpc.getWatchMethod().toBuilder(
              WatchGrpc.getWatchMethod().getRequestMarshaller(), new Unparsed())
          .build();

  /** {@code bool fragment}, by its number, because jetcd 0.8.7 lacks the field. */
  private static final int MORE_FRAGMENTS = 7;

  private final WatchResponse withoutEvents;
  private final CodedInputStream unread;

  WatchAnswer(ByteString sent) throws IOException {
    UnknownFieldSet.Builder others = UnknownFieldSet.newBuilder();
    CodedInputStream fields = sent.newCodedInput();
    for (int tag = fields.readTag(); tag != 0; tag = fields.readTag()) {
      if (isEvent(tag)) {
        fields.skipField(tag);
      } else {
        others.mergeFieldFrom(tag, fields);
      }
    }
    withoutEvents = WatchResponse.parseFrom(others.build().toByteString());
    unread = sent.newCodedInput();
  }

  WatchResponse withoutEvents() {
    return withoutEvents;
  }

  /** Whether the next answer may have more events of its last revision. */
  boolean isContinued() {
    return withoutEvents.getUnknownFields().hasField(MORE_FRAGMENTS);
  }

  /** Empty after the last one. */
  Optional<Event> nextEvent() throws IOException {
    for (int tag = unread.readTag(); tag != 0; tag = unread.readTag()) {
      if (isEvent(tag)) {
        return Optional.of(
            unread.readMessage(Event.parser(), ExtensionRegistryLite.getEmptyRegistry()));
      }
      unread.skipField(tag);
    }
    return Optional.empty();
  }

  private static boolean isEvent(int tag) {
    return WireFormat.getTagFieldNumber(tag) == WatchResponse.EVENTS_FIELD_NUMBER;
  }

  private static final class Unparsed implements MethodDescriptor.Marshaller<ByteString> {
    @Override
    public InputStream stream(ByteString message) {
      return message.newInput();
    }

    @Override
    public ByteString parse(InputStream message) {
      try {
        return ByteString.readFrom(message);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
