package dev.requorum.core.sim;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.objenesis.Objenesis;
import org.objenesis.ObjenesisStd;

/**
 * Copies a story in the middle, so that a search can go on from there many times without playing
 * the beginning again. It copies the simulator's objects and their collections. The values of the
 * product are immutable, and are shared.
 */
final class DeepCopy {

  /** There are many of these, and they never change. */
  private static final Set<Class<?>> SHARED =
      Set.of(DataDir.Entry.class, DataDir.Base.class, Event.class, Setup.class, Pod.Template.class);

  private static final Objenesis INSTANCES = new ObjenesisStd();

  /** Empty for a type that is shared. */
  private static final ClassValue<Optional<Layout>> LAYOUTS =
      new ClassValue<>() {
        @Override
        protected Optional<Layout> computeValue(Class<?> type) {
          boolean copied =
              type.getPackageName().equals(DeepCopy.class.getPackageName())
                  && !type.isEnum()
                  && !SHARED.contains(type);
          return copied ? Optional.of(Layout.of(type)) : Optional.empty();
        }
      };

  /** Only a record has a constructor here, because its fields cannot be set. */
  private record Layout(List<Field> fields, Optional<Constructor<?>> constructor) {

    static Layout of(Class<?> type) {
      if (type.isSynthetic()) {
        throw new IllegalArgumentException("A lambda cannot be copied: " + type);
      }
      try {
        Layout layout = type.isRecord() ? ofRecord(type) : ofClass(type);
        layout.fields.forEach(field -> field.setAccessible(true));
        layout.constructor.ifPresent(constructor -> constructor.setAccessible(true));
        return layout;
      } catch (ReflectiveOperationException impossible) {
        throw new LinkageError(type.getName(), impossible);
      }
    }

    private static Layout ofRecord(Class<?> type) throws ReflectiveOperationException {
      List<Field> fields = new ArrayList<>();
      for (RecordComponent component : type.getRecordComponents()) {
        fields.add(type.getDeclaredField(component.getName()));
      }
      Class<?>[] types = fields.stream().map(Field::getType).toArray(Class<?>[]::new);
      return new Layout(fields, Optional.of(type.getDeclaredConstructor(types)));
    }

    private static Layout ofClass(Class<?> type) {
      return new Layout(
          Stream.<Class<?>>iterate(type, one -> one != Object.class, Class::getSuperclass)
              .flatMap(one -> Stream.of(one.getDeclaredFields()))
              .filter(field -> !Modifier.isStatic(field.getModifiers()))
              .toList(),
          Optional.empty());
    }
  }

  private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>(512);

  private DeepCopy() {}

  /** What the operator remembers of a defragmentation cannot be copied, so that is played again. */
  static Playthrough of(Playthrough original) {
    return original.world.defragments
        ? Playthrough.of(original.story(), original.world.keepsLooks, new Report(false))
        : (Playthrough) new DeepCopy().copy(original);
  }

  private Object copy(Object value) {
    if (value == null) {
      return null;
    } else if (value instanceof Optional<?> optional) {
      return optional.map(this::copy);
    } else if (value instanceof Collection<?> collection) {
      return copyAll(collection);
    } else if (value instanceof Map<?, ?> map) {
      Map<Object, Object> copy = map instanceof SortedMap ? new TreeMap<>() : new LinkedHashMap<>();
      map.forEach((key, one) -> copy.put(copy(key), copy(one)));
      return copy;
    } else if (value instanceof BitSet bits) {
      return bits.clone();
    } else if (value instanceof boolean[][] rows) {
      return Stream.of(rows).map(boolean[]::clone).toArray(boolean[][]::new);
    } else if (value instanceof Chance chance) {
      return copies.computeIfAbsent(chance, any -> chance.copy());
    }
    return LAYOUTS.get(value.getClass()).map(layout -> copyOnce(value, layout)).orElse(value);
  }

  private Collection<?> copyAll(Collection<?> all) {
    if (all instanceof EnumSet<?> constants) {
      return constants.clone();
    }
    Collection<Object> copy =
        all instanceof List
            ? new ArrayList<>(all.size())
            : all instanceof SortedSet ? new TreeSet<>() : new LinkedHashSet<>();
    all.forEach(one -> copy.add(copy(one)));
    return copy;
  }

  private Object copyOnce(Object value, Layout layout) {
    try {
      if (!copies.containsKey(value)) {
        if (layout.constructor.isPresent()) {
          copyRecord(value, layout);
        } else {
          copyFields(value, layout);
        }
      }
      return copies.get(value);
    } catch (ReflectiveOperationException impossible) {
      throw new LinkageError(value.getClass().getName(), impossible);
    }
  }

  private void copyRecord(Object value, Layout layout) throws ReflectiveOperationException {
    Object[] components = new Object[layout.fields.size()];
    for (int i = 0; i < components.length; i++) {
      components[i] = copy(layout.fields.get(i).get(value));
    }
    copies.putIfAbsent(value, layout.constructor.orElseThrow().newInstance(components));
  }

  /** The copy is noted first, because its fields may lead back to it. */
  private void copyFields(Object value, Layout layout) throws IllegalAccessException {
    Object copy = INSTANCES.newInstance(value.getClass());
    copies.put(value, copy);
    for (Field field : layout.fields) {
      field.set(copy, copy(field.get(value)));
    }
  }
}
