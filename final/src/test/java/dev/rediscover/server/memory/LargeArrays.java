package dev.rediscover.server.memory;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/// Finds the large byte arrays that an object retains. It follows arrays, collections and the
/// fields of this project's classes, so unlike the heap's usage it is unaffected by other tests.
final class LargeArrays {
  private record Reached(Object value, String path) {}

  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Queue<Reached> queue = new ArrayDeque<>();

  private LargeArrays() {}

  /// The shortest chain of fields to each array of at least `bytes`.
  static List<String> retainedBy(Object root, int bytes) throws IllegalAccessException {
    var search = new LargeArrays();
    search.add(root, "");
    List<String> paths = new ArrayList<>();
    for (Reached next = search.queue.poll(); next != null; next = search.queue.poll()) {
      if (next.value() instanceof byte[] array && array.length >= bytes) {
        paths.add(next.path());
      }
      search.follow(next.value(), next.path());
    }
    return paths;
  }

  private void add(Object value, String path) {
    if (value != null && seen.add(value)) {
      queue.add(new Reached(value, path));
    }
  }

  private void follow(Object value, String path) throws IllegalAccessException {
    for (Class<?> type = value.getClass();
        type.getName().startsWith("dev.rediscover.");
        type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!field.getType().isPrimitive() && !Modifier.isStatic(field.getModifiers())) {
          field.setAccessible(true);
          add(field.get(value), path + "." + field.getName());
        }
      }
    }
    for (Object element : elements(value)) {
      add(element, path);
    }
  }

  @SuppressWarnings("ByteBufferBackingArray") // A buffer retains its whole array.
  private static Object[] elements(Object value) {
    return switch (value) {
      case Object[] array -> array;
      case Collection<?> collection -> collection.toArray();
      case Map<?, ?> map -> new Object[] {map.keySet(), map.values()};
      case ByteBuffer buffer when buffer.hasArray() -> new Object[] {buffer.array()};
      default -> new Object[0];
    };
  }
}
