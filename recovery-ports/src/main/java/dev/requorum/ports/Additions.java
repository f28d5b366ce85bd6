package dev.requorum.ports;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The facts that a public record got after its release. They share its last component, so another
 * fact changes no constructor. Use the methods of that record to read and set them. Immutable.
 */
public final class Additions {

  private static final Additions NONE = new Additions(Map.of());

  private final Map<String, Object> values;

  private Additions(Map<String, Object> values) {
    this.values = values;
  }

  /** Names a fact within one record. Its type must be immutable. */
  public record Key<T>(String name, Class<T> type) {}

  public static Additions none() {
    return NONE;
  }

  public <T> Optional<T> get(Key<T> key) {
    return Optional.ofNullable(values.get(key.name())).map(key.type()::cast);
  }

  /** Returns a copy with this value, or without the fact if the value is empty. */
  public <T> Additions with(Key<T> key, Optional<T> value) {
    Map<String, Object> next = new TreeMap<>(values);
    value.ifPresentOrElse(one -> next.put(key.name(), one), () -> next.remove(key.name()));
    return new Additions(next);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Additions that && values.equals(that.values);
  }

  @Override
  public int hashCode() {
    return values.hashCode();
  }

  @Override
  public String toString() {
    return values.toString();
  }
}
