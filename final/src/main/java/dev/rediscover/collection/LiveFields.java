package dev.rediscover.collection;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.HashValue.Visitor;
import dev.rediscover.store.Keyspace;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/// A view of a hash without the fields that have expired but are not removed yet. It is valid until
/// the hash changes.
///
/// Thread: engine.
@NullMarked
public final class LiveFields {
  /// If fewer than one field in this many is live, random picks would miss too often.
  private static final int SPARSE_ONE_IN = 32;

  private final HashValue hash;
  private final long nowMillis;

  /// The names of the live fields, collected only for random picks from a sparse hash.
  private List<Slice> names = List.of();

  private long size = -1;

  /// @param nowMillis fields with an earlier deadline are hidden
  LiveFields(HashValue hash, long nowMillis) {
    this.hash = hash;
    this.nowMillis = nowMillis;
  }

  /// Returns the view that a command has of the hash at this key.
  public static LiveFields of(Keyspace keyspace, Slice key, HashValue hash) {
    return new LiveFields(hash, hash.hasDeadlines() ? FieldExpiry.of(keyspace).nowMillis(key) : 0);
  }

  private boolean hidesNothing() {
    return !hash.hasExpiredFields(nowMillis);
  }

  private boolean isLive(long deadline) {
    return deadline == HashValue.NO_DEADLINE || deadline >= nowMillis;
  }

  private boolean isHidden(Slice field) {
    return !hidesNothing() && !isLive(hash.deadline(field));
  }

  /// The number of live fields. Counting takes time in proportion to the hidden ones.
  public long size() {
    if (size < 0) {
      size = hash.size() - hash.countExpiredFields(nowMillis);
    }
    return size;
  }

  /// Points `into` at the value of a live field, and returns whether there is one.
  public boolean get(Slice field, Slice into) {
    return !isHidden(field) && hash.get(field, into);
  }

  /// The deadline of a live field, which may be [HashValue#NO_DEADLINE]; empty for any other field.
  public OptionalLong deadline(Slice field) {
    int id = hash.idOf(field);
    boolean exists = id != HashValue.NO_ID && isLive(hash.deadlineOfId(id));
    return exists ? OptionalLong.of(hash.deadlineOfId(id)) : OptionalLong.empty();
  }

  /// See [HashValue#forEach(Visitor)].
  public void forEach(Visitor visitor) {
    if (hidesNothing()) {
      hash.forEach(visitor);
      return;
    }
    hash.forEachWithDeadline((field, value, deadline) -> {
      if (isLive(deadline)) {
        visitor.field(field, value);
      }
    });
  }

  /// See [HashValue#scan(long, Visitor)].
  public long scan(long cursor, Visitor visitor) {
    if (hidesNothing()) {
      return hash.scan(cursor, visitor);
    }
    if (hash.table() == null) {
      forEach(visitor);
      return 0;
    }
    return hash.scan(
        cursor,
        (field, value) -> {
          if (!isHidden(field)) {
            visitor.field(field, value);
          }
        });
  }

  /// See [HashValue#picker(RandomGenerator, Visitor)]. There must be a live field.
  public Runnable picker(RandomGenerator random, Visitor visitor) {
    return hidesNothing() ? hash.picker(random, visitor) : () -> visit(randomName(random), visitor);
  }

  /// Visits `count` distinct random live fields; `count` is at most [#size()].
  public void sample(long count, RandomGenerator random, Visitor visitor) {
    if (hidesNothing()) {
      hash.sample(count, random, visitor);
    } else if (!Sampling.isFew(count, size())) {
      Sampling sampling = new Sampling(size(), count, random);
      forEach((field, value) -> {
        if (sampling.takesNext()) {
          visitor.field(field, value);
        }
      });
    } else {
      Set<Slice> seen = new HashSet<>();
      while (seen.size() < count) {
        Slice field = randomName(random);
        if (seen.add(field)) {
          visit(field, visitor);
        }
      }
    }
  }

  private void visit(Slice field, Visitor visitor) {
    Slice value = new Slice();
    hash.get(field, value);
    visitor.field(field, value);
  }

  private Slice randomName(RandomGenerator random) {
    if (size() * SPARSE_ONE_IN >= hash.size()) {
      Slice[] picked = new Slice[1];
      Runnable pick = hash.picker(random, (field, _) -> picked[0] = field.copy());
      do {
        pick.run();
      } while (isHidden(picked[0]));
      return picked[0];
    }
    if (names.isEmpty()) {
      names = new ArrayList<>();
      forEach((field, _) -> names.add(field.copy()));
    }
    return names.get(random.nextInt(names.size()));
  }
}
