package dev.rediscover.store;

import dev.rediscover.bytes.SipHash;
import org.jspecify.annotations.NullMarked;

/// Creates the server's hash tables.
///
/// They are instances of `PagedDict`, unless the server is built on a learner's week 1. The build
/// then leaves that class out, so that the learner's code handles tables of every size.
/// `./course serve` sets the system property `rediscover.plainDict` for the same reason.
///
/// Thread: any.
@NullMarked
public final class ServerTables {
  private ServerTables() {}

  /// Returns an empty table, with the parameters of [Dict#Dict(ByteArena, SipHash, int)].
  public static Dict create(ByteArena arena, SipHash hash, int spareInts) {
    if (Boolean.getBoolean("rediscover.plainDict")) {
      return new Dict(arena, hash, spareInts);
    }
    try {
      return Class.forName(Dict.class.getPackageName() + ".PagedDict")
          .asSubclass(Dict.class)
          .getDeclaredConstructor(ByteArena.class, SipHash.class, int.class)
          .newInstance(arena, hash, spareInts);
    } catch (ClassNotFoundException _) {
      return new Dict(arena, hash, spareInts);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("Cannot create a hash table", e);
    }
  }
}
