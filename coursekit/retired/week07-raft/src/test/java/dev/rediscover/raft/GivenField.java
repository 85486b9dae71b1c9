package dev.rediscover.raft;

import dev.rediscover.lessons.StarterField;

/// Access to a private field of the starter, for state whose only accessor is a later exercise.
public final class GivenField {
  private GivenField() {}

  /// Reads the field `name` of `owner`.
  public static Object read(Object owner, String name) {
    return field(owner, name).get();
  }

  /// Writes the field `name` of `owner`.
  public static void write(Object owner, String name, Object value) {
    field(owner, name).set(value);
  }

  private static StarterField field(Object owner, String name) {
    String title = owner.getClass().getSimpleName() + "." + name;
    return StarterField.of(owner, name)
        .orElseThrow(() -> new AssertionError("this test needs the starter's field " + title));
  }
}
