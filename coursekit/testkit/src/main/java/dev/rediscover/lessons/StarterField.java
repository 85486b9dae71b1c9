package dev.rediscover.lessons;

import java.lang.reflect.Field;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A field of the starter or its superclass, through which one step passes state to a later step.
@NullMarked
public final class StarterField {
  private final Object owner;
  private final Field field;

  private StarterField(Object owner, Field field) {
    this.owner = owner;
    this.field = field;
    field.setAccessible(true);
  }

  /// Empty if the learner has renamed or removed the field. Such a solution may be correct, so the
  /// caller should leave its check to the later step.
  public static Optional<StarterField> of(Object owner, String name) {
    return Stream.<Class<?>>iterate(owner.getClass(), Objects::nonNull, Class::getSuperclass)
        .flatMap(type -> Stream.of(type.getDeclaredFields()))
        .filter(field -> field.getName().equals(name))
        .findFirst()
        .map(field -> new StarterField(owner, field));
  }

  /// The field's value, or null if there is no such field.
  public static @Nullable Object read(Object owner, String name) {
    return of(owner, name).map(StarterField::get).orElse(null);
  }

  public @Nullable Object get() {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  public void set(Object value) {
    try {
      field.set(owner, value);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }
}
