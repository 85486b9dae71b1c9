package dev.rediscover.server.raft.rpc;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.NullMarked;

/// Opens the private fields of Ratis that the workarounds in this package need.
@NullMarked
final class PrivateFields {
  private PrivateFields() {}

  static Object get(Class<?> owner, String name, Object target)
      throws ReflectiveOperationException {
    return open(owner, name).get(target);
  }

  /// Refuses a final field, because JDK 26 warns about such a write and later JDKs will deny it.
  static void set(Class<?> owner, String name, Object target, Object value)
      throws ReflectiveOperationException {
    Field field = open(owner, name);
    if (Modifier.isFinal(field.getModifiers())) {
      throw new IllegalAccessException("can't set " + field);
    }
    field.set(target, value);
  }

  private static Field open(Class<?> owner, String name) throws NoSuchFieldException {
    Field field = owner.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
