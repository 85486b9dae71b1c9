package dev.rediscover.types;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.CollectionValue;
import dev.rediscover.collection.PackedValues;
import dev.rediscover.command.Call;
import dev.rediscover.command.traits.ReplyLimit;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.KeyspaceListener.Removal;
import dev.rediscover.store.StoreException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A key that a command works on, and the collection that it holds, if any.
///
/// ```java
/// Holder<HashValue> hash = Holder.toWrite(call, call.word(1), HashValue.class);
/// hash.valueOr(HashValue::new).put(field, value, limits, hash.keyspace());
/// hash.changed(1);
/// ```
///
/// The collection may be a copy of a packed value, so a modification is lost without
/// [#changed(long)], and two holders of one key need not share an instance.
///
/// Thread: engine.
///
/// @param <V> the type of collection
public final class Holder<V extends CollectionValue> {
  private final Call call;
  private final Keyspace keyspace;
  private final Slice key;
  private int handle;
  private V value;

  private Holder(Call call, Slice key, int handle, Class<V> type) {
    this.call = call;
    this.keyspace = call.keyspace();
    this.key = key;
    this.handle = handle;
    if (handle != Keyspace.NONE) {
      Object object = keyspace.object(handle);
      if (!type.isInstance(object)) {
        throw StoreException.wrongType();
      }
      this.value = type.cast(object);
    }
  }

  /// What a key holds, for a command that reads: it counts as a hit or a miss.
  ///
  /// @throws StoreException if it holds something else
  public static <V extends CollectionValue> Holder<V> toRead(Call call, Slice key, Class<V> type) {
    return new Holder<>(call, key, call.counted(key, call.keyspace().find(key)), type);
  }

  /// What a key holds, for a command that writes.
  ///
  /// @param key must stay as it is while the holder is used
  /// @throws StoreException if it holds something else
  public static <V extends CollectionValue> Holder<V> toWrite(Call call, Slice key, Class<V> type) {
    int handle = call.keyspace().find(key);
    Holder<V> holder = new Holder<>(call, key, handle, type);
    if (handle != Keyspace.NONE) {
      call.keyspace().changing(handle);
    }
    return holder;
  }

  /// Puts a collection in the place of whatever a key held: what the …STORE commands do. An empty one
  /// only deletes the key.
  public static void replace(Call call, Slice key, CollectionValue value) {
    if (value.size() > 0) {
      call.keyspace().put(key, value);
      call.changed(1);
    } else if (call.keyspace().delete(key)) {
      call.changed(1);
    }
  }

  /// Whether there is such a key.
  public boolean exists() {
    return value != null;
  }

  /// The collection, or null if there is no such key.
  public V value() {
    return value;
  }

  /// The collection, or a new one that the key holds from [#changed(long)] on.
  public V valueOr(Supplier<V> empty) {
    if (value == null) {
      value = empty.get();
    }
    return value;
  }

  public Slice key() {
    return key;
  }

  public Keyspace keyspace() {
    return keyspace;
  }

  /// Refuses to pop elements that the reply has no room for.
  ///
  /// @param elements passes on each of them; it is not called for a small collection
  public void admitPop(Consumer<Consumer<Slice>> elements) {
    if (value.bytes() > ReplyLimit.UNCHECKED_BYTES) {
      long[] bytes = {0};
      elements.accept(element -> bytes[0] += element.length() + ReplyLimit.FRAMING_BYTES);
      ReplyLimit.require(call, bytes[0]);
    }
  }

  /// As [#admitPop(Consumer)], for one element.
  public void admitPop(Slice element) {
    ReplyLimit.require(call, element.length());
  }

  /// Says that the collection was changed: a new one is put under the key, the key of an empty one is
  /// deleted, the bytes of any other are counted anew.
  ///
  /// @param changes how many there were; with none, no listener is notified
  public void changed(long changes) {
    if (changes == 0) {
      if (handle != Keyspace.NONE && value.table() != null) {
        // SADD may have converted a packed set without adding a member.
        PackedValues.writeBack(keyspace, handle, value);
      }
      return;
    }
    call.changed(changes);
    touched();
  }

  /// As [#changed(long)] for what was counted elsewhere already, or counts as no change and still
  /// lets a transaction fail that watches the key.
  public void touched() {
    if (handle == Keyspace.NONE) {
      if (value.size() > 0) {
        handle = keyspace.put(key, value);
      }
    } else if (value.size() == 0) {
      keyspace.remove(handle, Removal.DELETED);
      handle = Keyspace.NONE;
    } else {
      PackedValues.writeBack(keyspace, handle, value);
      keyspace.objectChanged(handle);
    }
  }
}
