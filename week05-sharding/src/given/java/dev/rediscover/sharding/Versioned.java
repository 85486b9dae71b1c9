package dev.rediscover.sharding;

import java.io.Serializable;
import org.jspecify.annotations.NullMarked;

/// A value with the version of the write that produced it. It prints as `milk@2`.
///
/// @param version the write's timestamp, which is positive and differs from every other write's
@NullMarked
record Versioned(String value, long version) implements Serializable {
  /// What a replica has for a key that it has never stored. It is older than every write.
  static final Versioned ABSENT = new Versioned("(nil)", 0);

  @Override
  public String toString() {
    return value + "@" + version;
  }
}
