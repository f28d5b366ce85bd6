package dev.requorum.core.sim;

import dev.requorum.ports.Additions;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Hashes values of the product in the same way in each run. Their own {@code hashCode} differs
 * between runs for an enum, and their {@code toString} for a set.
 */
final class Digest {
  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          List<Field> fields =
              Stream.of(type.getDeclaredFields())
                  .filter(field -> !Modifier.isStatic(field.getModifiers()))
                  .toList();
          fields.forEach(field -> field.setAccessible(true));
          return fields;
        }
      };

  private Digest() {}

  static long following(long before, Object value) {
    long mixed = (before + of(value)) * 0x9E3779B97F4A7C15L;
    return mixed ^ (mixed >>> 29);
  }

  private static long of(Object value) {
    if (value instanceof Optional<?> optional) {
      return optional.map(one -> following(1, one)).orElse(0L);
    } else if (value instanceof List<?> list) {
      long digest = 2;
      for (Object one : list) {
        digest = following(digest, one);
      }
      return digest;
    } else if (value instanceof Set<?> set) {
      return set.stream().mapToLong(one -> following(3, one)).sum();
    } else if (value instanceof Map<?, ?> map) {
      return of(map.entrySet());
    } else if (value instanceof Map.Entry<?, ?> entry) {
      return following(following(4, entry.getKey()), entry.getValue());
    } else if (value instanceof Enum<?> constant) {
      return constant.name().hashCode();
    }
    return value instanceof Record || value instanceof Additions
        ? ofFields(value)
        : value.hashCode();
  }

  private static long ofFields(Object value) {
    long digest = value.getClass().getName().hashCode();
    try {
      for (Field field : FIELDS.get(value.getClass())) {
        digest = following(digest, field.get(value));
      }
    } catch (IllegalAccessException impossible) {
      throw new LinkageError(value.getClass().getName(), impossible);
    }
    return digest;
  }
}
