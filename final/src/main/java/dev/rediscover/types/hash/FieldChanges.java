package dev.rediscover.types.hash;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.FieldExpiry;
import dev.rediscover.collection.HashValue;
import dev.rediscover.command.Call;
import dev.rediscover.types.Holder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// One change that a command makes to several fields: it deletes them, sets their deadline or
/// removes it. The key is updated and the effect is logged once, at the end.
///
/// Thread: engine.
@NullMarked
final class FieldChanges {
  private final Call call;
  private final Holder<HashValue> hash;
  private final long deadline;
  private final boolean deletes;
  private final List<Slice> changed = new ArrayList<>();

  private FieldChanges(Call call, Holder<HashValue> hash, long deadline, boolean deletes) {
    this.call = call;
    this.hash = hash;
    this.deadline = deadline;
    this.deletes = deletes;
  }

  /// Sets the deadline in the arguments, deletes if it is past, and persists if there is none.
  static FieldChanges expiring(Call call, Holder<HashValue> hash, FieldArguments arguments) {
    return new FieldChanges(call, hash, arguments.deadline(), arguments.isDeadlinePast());
  }

  static FieldChanges deleting(Call call, Holder<HashValue> hash) {
    return new FieldChanges(call, hash, HashValue.NO_DEADLINE, true);
  }

  boolean deletes() {
    return deletes;
  }

  /// Changes an existing field.
  ///
  /// @return false if there was nothing to do, because a field to persist has no deadline
  boolean apply(Slice field) {
    return apply(field, deletes ? HashValue.NO_ID : hash.value().idOf(field));
  }

  /// As [#apply(Slice)], for a field whose ID is known.
  boolean apply(Slice field, int id) {
    if (deletes) {
      hash.value().remove(field);
    } else if (deadline != HashValue.NO_DEADLINE || hash.value().deadlineOfId(id) != deadline) {
      hash.value().setDeadlineOfId(id, deadline);
    } else {
      return false;
    }
    changed.add(field);
    return true;
  }

  void finish() {
    if (changed.isEmpty()) {
      return;
    }
    hash.changed(changed.size());
    if (deletes) {
      FieldEffects.delete(call, changed);
    } else {
      FieldExpiry.of(call.keyspace()).track(hash.key());
      FieldEffects.setDeadline(call, changed, deadline);
    }
  }
}
