package dev.requorum.programs.disk;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** A protobuf message with numbers and bytes, as in etcd's files. */
public final class Message {
  private static final int NUMBER = 0;
  private static final int BYTES = 2;
  private static final int LAST_FIELD = (1 << 29) - 1;

  private record Field(int number, boolean hasBytes, long value, ByteBuffer bytes) {}

  private final List<Field> fields = new ArrayList<>();

  private Message() {}

  /** Empty if this is no such message. */
  public static Optional<Message> parse(ByteBuffer encoded) {
    ByteBuffer in = encoded.duplicate();
    Message message = new Message();
    while (in.hasRemaining()) {
      long tag = varint(in).orElse(0);
      OptionalLong value = varint(in);
      long field = tag >>> 3;
      boolean hasBytes = (tag & 7) == BYTES;
      if (field == 0
          || field > LAST_FIELD
          || value.isEmpty()
          || (!hasBytes && (tag & 7) != NUMBER)
          || (hasBytes && Long.compareUnsigned(value.getAsLong(), in.remaining()) > 0)) {
        return Optional.empty();
      }
      int length = hasBytes ? (int) value.getAsLong() : 0;
      message.fields.add(
          new Field(
              (int) field,
              hasBytes,
              hasBytes ? 0 : value.getAsLong(),
              in.slice(in.position(), length)));
      in.position(in.position() + length);
    }
    return Optional.of(message);
  }

  /**
   * Whether each field is of its kind. etcd refuses a message if one is not.
   *
   * @param kinds a letter for each field from 1 on: {@code n} for a number, {@code b} for bytes
   */
  boolean has(String kinds) {
    for (Field field : fields) {
      if (field.number <= kinds.length()
          && field.hasBytes != (kinds.charAt(field.number - 1) == 'b')) {
        return false;
      }
    }
    return true;
  }

  private static OptionalLong varint(ByteBuffer in) {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE && in.hasRemaining(); shift += 7) {
      byte next = in.get();
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return OptionalLong.of(value);
      }
    }
    return OptionalLong.empty();
  }

  /** 0 if the field is missing. */
  public long number(int field) {
    return last(field).map(Field::value).orElse(0L);
  }

  /** None if the field is missing. */
  ByteBuffer bytes(int field) {
    return last(field).map(one -> one.bytes.duplicate()).orElseGet(() -> ByteBuffer.allocate(0));
  }

  /** The values of a repeated field. */
  List<Long> numbers(int field) {
    return all(field).map(Field::value).toList();
  }

  /** The values of a repeated field. */
  List<ByteBuffer> allBytes(int field) {
    return all(field).map(one -> one.bytes.duplicate()).toList();
  }

  private Stream<Field> all(int field) {
    return fields.stream().filter(one -> one.number == field);
  }

  private Optional<Field> last(int field) {
    for (int i = fields.size() - 1; i >= 0; i--) {
      if (fields.get(i).number == field) {
        return Optional.of(fields.get(i));
      }
    }
    return Optional.empty();
  }

  /** Encodes these numbers as fields 1, 2 and so on, and then the bytes, if there are any. */
  public static byte[] encode(List<Long> fields, byte[] last) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (int i = 0; i < fields.size(); i++) {
      write((i + 1L) << 3 | NUMBER, out);
      write(fields.get(i), out);
    }
    if (last.length > 0) {
      out.writeBytes(field(fields.size() + 1, last));
    }
    return out.toByteArray();
  }

  /** Encodes one field. A message is its fields, one after the other. */
  static byte[] field(int number, byte[] value) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    write((long) number << 3 | BYTES, out);
    write(value.length, out);
    out.writeBytes(value);
    return out.toByteArray();
  }

  private static void write(long value, ByteArrayOutputStream out) {
    long rest = value;
    for (; rest >>> 7 != 0; rest >>>= 7) {
      out.write((int) rest | 0x80);
    }
    out.write((int) rest);
  }
}
