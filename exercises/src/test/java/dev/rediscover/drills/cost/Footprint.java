package dev.rediscover.drills.cost;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.junit.platform.commons.support.ReflectionSupport;

/// A lower bound on the memory that a drill's object retains. It follows the drill's own fields,
/// arrays and collections, and leaves out their headers and the spare capacity of collections.
public final class Footprint {
  private static final int REFERENCE = 4;

  /// The size of any other object, such as a boxed number or a string.
  private static final int OPAQUE = 16;

  private static final Map<Class<?>, Integer> WIDTHS =
      Map.of(
          boolean.class,
          1,
          byte.class,
          1,
          char.class,
          2,
          short.class,
          2,
          long.class,
          8,
          double.class,
          8);

  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Deque<Object> pending = new ArrayDeque<>();
  private long bytes;

  private Footprint() {}

  /// The bytes that are reachable from `root`.
  public static long of(Object root) {
    var walk = new Footprint();
    walk.follow(root);
    while (!walk.pending.isEmpty()) {
      walk.visit(walk.pending.pop());
    }
    return walk.bytes;
  }

  private void follow(Object reference) {
    bytes += REFERENCE;
    if (reference != null && seen.add(reference)) {
      pending.push(reference);
    }
  }

  private void visit(Object value) {
    Class<?> type = value.getClass();
    switch (value) {
      case Object[] elements -> Arrays.asList(elements).forEach(this::follow);
      case Collection<?> elements -> elements.forEach(this::follow);
      case Map<?, ?> entries -> {
        entries.keySet().forEach(this::follow);
        entries.values().forEach(this::follow);
      }
      case BitSet bits -> bytes += bits.size() / Byte.SIZE;
      case Object _ when type.isArray() ->
          bytes += Array.getLength(value) * width(type.getComponentType());
      case Object _ when type.getModule().isNamed() || type.isHidden() -> bytes += OPAQUE;
      default -> visitFields(value);
    }
  }

  private void visitFields(Object value) {
    for (Class<?> type = value.getClass();
        !type.getModule().isNamed();
        type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (Modifier.isStatic(field.getModifiers())) {
          continue;
        }
        if (field.getType().isPrimitive()) {
          bytes += width(field.getType());
        } else {
          ReflectionSupport.tryToReadFieldValue(field, value).ifSuccess(this::follow);
        }
      }
    }
  }

  private static long width(Class<?> primitive) {
    return WIDTHS.getOrDefault(primitive, Integer.BYTES);
  }
}
