package dev.requorum.jetcd;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.WatchResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * An answer of a watch, whose events are parsed as they arrive. etcd sends its other fields first.
 */
final class WatchAnswer {
  /** An event has to fit into the heap. */
  private static final int LARGEST_EVENT = 16 << 20;

  /** {@code bool fragment}, by its number, because jetcd 0.8.7 lacks the field. */
  private static final int MORE_FRAGMENTS = 7;

  private final WatchResponse withoutEvents;
  private final CodedInputStream unread;

  private int tag;

  WatchAnswer(InputStream sent) throws IOException {
    UnknownFieldSet.Builder others = UnknownFieldSet.newBuilder();
    unread = CodedInputStream.newInstance(sent);
    for (tag = unread.readTag(); tag != 0 && !isEvent(tag); tag = unread.readTag()) {
      others.mergeFieldFrom(tag, unread);
    }
    withoutEvents = WatchResponse.parseFrom(others.build().toByteString());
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
    for (; tag != 0 && !isEvent(tag); tag = unread.readTag()) {
      unread.skipField(tag);
    }
    if (tag == 0) {
      return Optional.empty();
    }
    int length = unread.readRawVarint32();
    if (length > LARGEST_EVENT) {
      throw new IOException("a change has more than %d MiB".formatted(LARGEST_EVENT >> 20));
    }
    Event event = Event.parseFrom(unread.readRawBytes(length));
    tag = unread.readTag();
    return Optional.of(event);
  }

  private static boolean isEvent(int tag) {
    return WireFormat.getTagFieldNumber(tag) == WatchResponse.EVENTS_FIELD_NUMBER;
  }
}
