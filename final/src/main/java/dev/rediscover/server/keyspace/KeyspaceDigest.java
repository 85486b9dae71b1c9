package dev.rediscover.server.keyspace;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Databases;
import dev.rediscover.rdb.Codecs;
import dev.rediscover.scripting.Digest;
import dev.rediscover.store.Expiry;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.Value;
import dev.rediscover.types.encoding.ValueCodec;
import java.security.MessageDigest;
import java.util.HexFormat;

/// A fingerprint of all keys and values that does not depend on their order: DEBUG DIGEST.
///
/// Two nodes with equal data have equal digests. The digests of the keys are combined by XOR, so that
/// no order has to be agreed on.
public final class KeyspaceDigest {
  private static final int BYTES = 20;

  private KeyspaceDigest() {}

  /// 40 hexadecimal digits; all 0 for no keys.
  public static String of(Databases databases) {
    byte[] sum = new byte[BYTES];
    for (int i = 0; i < databases.count(); i++) {
      int number = i;
      Keyspace keyspace = databases.get(i);
      keyspace.forEach(handle -> xor(sum, ofRecord(keyspace, handle, number)));
    }
    return HexFormat.of().formatHex(sum);
  }

  /// The fingerprint of one key's value; all 0 if there is no such key.
  public static String ofValue(Keyspace keyspace, Slice key) {
    int handle = keyspace.peek(key);
    if (handle == Keyspace.NONE) {
      return HexFormat.of().formatHex(new byte[BYTES]);
    }
    MessageDigest sha = Digest.sha1();
    addValue(sha, keyspace, handle);
    return HexFormat.of().formatHex(sha.digest());
  }

  private static byte[] ofRecord(Keyspace keyspace, int handle, int database) {
    MessageDigest sha = Digest.sha1();
    Slice key = keyspace.key(handle, new Slice());
    sha.update((byte) database);
    sha.update((byte) (database >>> 8));
    sha.update(key.array(), key.offset(), key.length());
    // Between key and value stands a byte that tells whether there is a deadline, not which.
    boolean mortal = keyspace.expiry().deadlineMillis(handle) != Expiry.NO_DEADLINE;
    sha.update((byte) (mortal ? 1 : 0));
    addValue(sha, keyspace, handle);
    return sha.digest();
  }

  private static void addValue(MessageDigest sha, Keyspace keyspace, int handle) {
    Value value = keyspace.object(handle);
    if (value == null) {
      add(sha, keyspace.string(handle, new Slice()));
      return;
    }
    var digest =
        new ValueCodec.Digest() {
          byte[] unordered;

          @Override
          public void add(Slice part) {
            KeyspaceDigest.add(sha, part);
          }

          @Override
          public void addUnordered(Slice... element) {
            unordered = unordered == null ? new byte[BYTES] : unordered;
            xor(unordered, ofParts(element));
          }
        };
    Codecs.of(value).digest(value, digest);
    if (digest.unordered != null) {
      sha.update(digest.unordered);
    }
  }

  public static byte[] ofParts(Slice... parts) {
    MessageDigest sha = Digest.sha1();
    for (Slice part : parts) {
      add(sha, part);
    }
    return sha.digest();
  }

  /// The length comes first: `ab`, `c` is not `a`, `bc`.
  private static void add(MessageDigest sha, Slice part) {
    sha.update(Numbers.toBytes(part.length()));
    sha.update((byte) ' ');
    sha.update(part.array(), part.offset(), part.length());
  }

  public static void xor(byte[] sum, byte[] more) {
    for (int i = 0; i < BYTES; i++) {
      sum[i] ^= more[i];
    }
  }
}
