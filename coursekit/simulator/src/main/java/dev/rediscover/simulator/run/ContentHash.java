package dev.rediscover.simulator.run;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.SequencedCollection;
import java.util.function.ToLongFunction;

/// A hash of what passes between nodes that is the same in every process: never that of an address.
/// What has no such hash counts by its class.
final class ContentHash {
  private static final ClassValue<ToLongFunction<Object>> HASHERS =
      new ClassValue<>() {
        @Override
        protected ToLongFunction<Object> computeValue(Class<?> type) {
          return hasher(type);
        }
      };

  private ContentHash() {}

  static long of(Object content) {
    return content == null ? 0 : HASHERS.get(content.getClass()).applyAsLong(content);
  }

  /// How the instances of a class are hashed.
  private static ToLongFunction<Object> hasher(Class<?> type) {
    if (isStable(type)) {
      return Object::hashCode;
    }
    if (type.isRecord()) {
      RecordComponent[] components = type.getRecordComponents();
      Arrays.stream(components).forEach(part -> part.getAccessor().setAccessible(true));
      return record -> ofComponents(record, components);
    }
    if (Enum.class.isAssignableFrom(type)) {
      return constant -> ((Enum<?>) constant).name().hashCode();
    }
    if (type.isArray()) {
      return ContentHash::ofArray;
    }
    if (SequencedCollection.class.isAssignableFrom(type)) {
      return many -> ofAll((Iterable<?>) many);
    }
    return _ -> type.getName().hashCode();
  }

  /// Whether its own hash depends on its value alone.
  private static boolean isStable(Class<?> type) {
    if (type.isRecord()) {
      return Arrays.stream(type.getRecordComponents()).allMatch(part -> isStable(part.getType()));
    }
    return type.isPrimitive()
        || type == String.class
        || type == Boolean.class
        || type == Character.class
        || Number.class.isAssignableFrom(type) && type.getName().startsWith("java.lang.");
  }

  private static long ofComponents(Object record, RecordComponent[] components) {
    long hash = record.getClass().getName().hashCode();
    try {
      for (RecordComponent component : components) {
        hash = 31 * hash + of(component.getAccessor().invoke(record));
      }
      return hash;
    } catch (ReflectiveOperationException unreadable) {
      throw new IllegalStateException("cannot read " + record.getClass(), unreadable);
    }
  }

  private static long ofAll(Iterable<?> many) {
    long hash = 1;
    for (Object one : many) {
      hash = 31 * hash + of(one);
    }
    return hash;
  }

  private static long ofArray(Object array) {
    return switch (array) {
      case byte[] bytes -> Arrays.hashCode(bytes);
      case long[] numbers -> Arrays.hashCode(numbers);
      case int[] numbers -> Arrays.hashCode(numbers);
      case Object[] many -> ofAll(Arrays.asList(many));
      default -> array.getClass().getName().hashCode();
    };
  }
}
