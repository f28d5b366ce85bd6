package dev.requorum.fabric8.task;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;

/** The orders and results of pods as JSON. A field that this release does not know is skipped. */
public final class TaskJson {

  private static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .addModule(new JavaTimeModule())
          .addModule(new Jdk8Module())
          .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
          .disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  private TaskJson() {}

  public static String write(Object value) {
    return MAPPER.valueToTree(value).toString();
  }

  /** One object with the fields of both. */
  public static String writeBoth(Object value, Object other) {
    ObjectNode all = MAPPER.valueToTree(value);
    return all.setAll(MAPPER.<ObjectNode>valueToTree(other)).toString();
  }

  /**
   * Reads a value.
   *
   * @throws IOException if the text is something else
   */
  public static <T> T read(String text, Class<T> type) throws IOException {
    T value = MAPPER.readValue(text, type);
    if (value == null) {
      throw new IOException("there is no value");
    }
    return value;
  }

  /** A value of another type with the same fields. */
  public static <T> T convert(Object value, Class<T> type) {
    return MAPPER.convertValue(value, type);
  }
}
