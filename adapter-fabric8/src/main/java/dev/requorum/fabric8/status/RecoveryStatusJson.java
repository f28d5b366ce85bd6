package dev.requorum.fabric8.status;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Between {@link RecoveryStatus} and generic JSON (maps, lists, numbers, strings), as untyped
 * clients hand it out. A field that is not known here is of another release, and is skipped.
 */
public final class RecoveryStatusJson {

  private static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  private RecoveryStatusJson() {}

  /**
   * @param stored the value of {@code status.recovery}; null if it is missing
   * @throws UnreadableStatusException if a field has the wrong type
   */
  public static Optional<RecoveryStatus> read(Object stored) {
    return Optional.ofNullable(stored)
        .map(
            json ->
                convert(MAPPER, json, RecoveryStatus.class, e -> ": " + e.getOriginalMessage()));
  }

  /** Returns the value to store as {@code status.recovery}. */
  public static Map<?, ?> write(RecoveryStatus status) {
    return MAPPER.convertValue(status, Map.class);
  }

  /** An error has the path of the field, followed by the problem. */
  static <T> T convert(
      ObjectMapper mapper,
      Object json,
      Class<T> type,
      Function<JsonMappingException, String> problem) {
    try {
      return mapper.convertValue(json, type);
    } catch (IllegalArgumentException e) {
      String what =
          e.getCause() instanceof JsonMappingException cause
              ? path(cause) + problem.apply(cause)
              : ": " + e.getMessage();
      throw new UnreadableStatusException("status.recovery" + what, e);
    }
  }

  private static String path(JsonMappingException e) {
    StringBuilder path = new StringBuilder();
    for (JsonMappingException.Reference part : e.getPath()) {
      if (part.getFieldName() == null) {
        path.append('[').append(part.getIndex()).append(']');
      } else if (!RecoveryStatusMapper.INLINED.contains(part.getFieldName())) {
        path.append('.').append(part.getFieldName());
      }
    }
    return path.toString();
  }
}
