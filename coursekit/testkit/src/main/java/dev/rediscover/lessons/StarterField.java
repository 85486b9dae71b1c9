package dev.rediscover.lessons;

import java.lang.reflect.Field;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A private field of the starter, through which one step passes state to a later step.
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
    try {
      return Optional.of(new StarterField(owner, owner.getClass().getDeclaredField(name)));
    } catch (NoSuchFieldException renamed) {
      return Optional.empty();
    }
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
