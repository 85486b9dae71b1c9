package dev.rediscover.persistence;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Databases;
import dev.rediscover.store.Expiry;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// Reads a snapshot into databases, some records at a time: see [RdbSave].
///
/// After an [RdbException] the databases hold a part of it. Whoever must not serve that clears them, or
/// loads into others and exchanges them.
///
/// Thread: engine.
public final class RdbLoad {
  /// Keeps every key, however long past its deadline: for a replica, whose primary says when a key
  /// goes, and for the base of a log.
  public static final long KEEP_ALL = Long.MIN_VALUE;

  private static final int HEADER_BYTES = 9;
  private static final int VERSION_DIGITS = 4;
  private static final int CHECKSUM_SINCE = 5;

  private final RdbReader in;
  private final Databases databases;
  private final ValueFormat format;
  private final long nowMillis;

  private final Slice key = new Slice();
  private final Slice value = new Slice();
  private byte[] keyBytes = new byte[64];

  private Keyspace keyspace;
  private Arrivals arrivals;
  private int version;

  // What was read about the key that comes next.
  private long deadlineMillis = Expiry.NO_DEADLINE;
  private long idleSeconds = Arrivals.UNKNOWN;
  private int frequency = Arrivals.UNKNOWN;

  private LeftOutKeys leftOut = (number, dead) -> {};
  private RdbInfo info = new RdbInfo("", 0, 0, false, null);
  private long keys;
  private long expired;
  private long empty;
  private final List<Slice> libraries = new ArrayList<>();
  private boolean ended;

  /// @param format reads the values that are not byte strings
  /// @param nowMillis keys whose deadline is before it are left out; or [#KEEP_ALL]
  public RdbLoad(RdbReader in, Databases databases, ValueFormat format, long nowMillis) {
    this.in = in;
    this.databases = databases;
    this.format = format;
    this.nowMillis = nowMillis;
    this.keyspace = databases.get(0);
    this.arrivals = new Arrivals(0, keyspace);
  }

  /// Reads only the auxiliary fields at the start of a snapshot.
  ///
  /// @throws RdbException if they are damaged
  public static RdbInfo readInfo(RdbReader in) {
    Databases unused = new Databases(1, _ -> Keyspace.standalone());
    RdbLoad header = new RdbLoad(in, unused, ValueFormat.NONE, KEEP_ALL);
    header.readHeader();
    while (in.octet() == RdbType.AUX) {
      header.readAbout();
    }
    return header.info;
  }

  /// Reads with no look at the checksum: `rdbchecksum no`.
  public RdbLoad withoutChecksum() {
    in.withoutChecksum();
    return this;
  }

  /// Tells somebody of keys that aren't loaded.
  public RdbLoad tellLeftOut(LeftOutKeys hearer) {
    leftOut = hearer;
    return this;
  }

  /// What the snapshot says about itself, as far as it was read.
  public RdbInfo info() {
    return info;
  }

  /// How many keys were loaded.
  public long keys() {
    return keys;
  }

  /// How many keys were left out because their deadline is past.
  public long expired() {
    return expired;
  }

  /// How many keys were left out because they held a collection without elements.
  public long empty() {
    return empty;
  }

  /// Reads all of it.
  ///
  /// @throws RdbException if it is damaged, or holds what we don't know
  public void readAll() {
    while (step(Integer.MAX_VALUE)) {}
  }

  /// Reads some records.
  ///
  /// @param records how many at most
  /// @return whether there is more
  /// @throws RdbException if they are damaged, or hold what we don't know
  public boolean step(int records) {
    if (version == 0) {
      readHeader();
    }
    for (int left = records; left > 0 && !ended; ) {
      int type = in.octet();
      if (RdbType.isOpcode(type)) {
        readOther(type);
      } else {
        readRecord(RdbType.ofByte(type, version));
        left--;
      }
    }
    return !ended;
  }

  private void readHeader() {
    in.bytes(HEADER_BYTES, value);
    String text = headerText(value.toBytes());
    if (!text.matches("REDIS\\p{Nd}{4}|VALKEY\\d{3}")) {
      throw new RdbException("Not an RDB file: it begins with \"" + text + "\".");
    }
    version = Integer.parseInt(text.replaceAll("\\P{Nd}", ""));
    if (!RdbType.isKnown(version)) {
      throw new RdbException("The RDB file has version " + version + ", which is not supported.");
    }
    databases.libraries(libraries);
  }

  /// Releases 1 and 1.1.0 wrote the four digits of the version in the default locale. Digits such
  /// as the Arabic-Indic ones take two or three bytes each in UTF-8.
  private String headerText(byte[] start) {
    int first = start[HEADER_BYTES - VERSION_DIGITS] & 0xf0;
    int width = first == 0xe0 ? 3 : first == 0xd0 ? 2 : 1;
    if (width == 1 || !value.toString().startsWith("REDIS")) {
      return value.toString();
    }
    byte[] header = Arrays.copyOf(start, HEADER_BYTES + VERSION_DIGITS * (width - 1));
    for (int i = HEADER_BYTES; i < header.length; i++) {
      header[i] = (byte) in.octet();
    }
    return Slice.of(header).toString();
  }

  private void readOther(int opcode) {
    switch (opcode) {
      case RdbType.EXPIRE_MILLIS -> deadline(in.int64());
      case RdbType.EXPIRE_SECONDS -> deadline(in.int32() * 1000L);
      case RdbType.IDLE -> idleSeconds = in.length();
      case RdbType.FREQ -> frequency = in.octet();
      case RdbType.SELECT_DB -> select(in.length());
      case RdbType.RESIZE_DB -> {
        keyspace.expect(in.length());
        in.length();
      }
      case RdbType.SLOT_SIZES -> {
        // The slot, its keys, and how many of them have a deadline.
        for (int i = 0; i < 3; i++) {
          in.length();
        }
      }
      case RdbType.AUX -> readAbout();
      case RdbType.FUNCTION2 -> {
        libraries.add(in.string(value).copy());
        databases.libraries(libraries);
      }
      case RdbType.FUNCTION ->
          throw new RdbException(
              "The snapshot has functions in a form that only Redis 7.0 RC had.");
      case RdbType.MODULE_AUX ->
          throw new RdbException("The RDB file contains module data, which is not supported.");
      case RdbType.SLOT_IMPORT_OR_KEY_METADATA ->
          throw new RdbException(
              RdbType.isValkey(version)
                  ? "The RDB file was saved during a slot import, which is not supported."
                  : "The RDB file contains a module's key metadata, which is not supported.");
      default -> end();
    }
  }

  private void deadline(long millis) {
    if (millis < 0) {
      throw in.damaged("a negative expiration time");
    }
    deadlineMillis = millis;
  }

  private void select(long number) {
    if (number >= databases.count()) {
      throw new RdbException(
          "The RDB file uses database "
              + number
              + ", but this server has only "
              + databases.count()
              + ".");
    }
    arrivals.putAll();
    keyspace.expect(0);
    keyspace = databases.get((int) number);
    arrivals = new Arrivals((int) number, keyspace);
  }

  private void readAbout() {
    String name = in.string(value).toString();
    String text = in.string(value).toString();
    switch (name) {
      case "redis-ver" ->
          info = info(text, info.createdSeconds(), info.usedBytes(), info.aofBase());
      case "ctime" -> info = info(info.version(), number(), info.usedBytes(), info.aofBase());
      case "used-mem" ->
          info = info(info.version(), info.createdSeconds(), number(), info.aofBase());
      case "aof-base" ->
          info = info(info.version(), info.createdSeconds(), info.usedBytes(), number() != 0);
      case "repl-stream-db" -> point((int) number(), point().id(), point().offset());
      case "repl-id" -> point(point().database(), text, point().offset());
      case "repl-offset" -> point(point().database(), point().id(), number());
      default -> {}
    }
  }

  private RdbInfo info(String by, long createdSeconds, long usedBytes, boolean aofBase) {
    return new RdbInfo(by, createdSeconds, usedBytes, aofBase, info.point());
  }

  private RdbInfo.Point point() {
    return info.point() == null ? new RdbInfo.Point(-1, "", -1) : info.point();
  }

  private void point(int streamDatabase, String id, long offset) {
    RdbInfo.Point point = new RdbInfo.Point(streamDatabase, id, offset);
    info =
        new RdbInfo(info.version(), info.createdSeconds(), info.usedBytes(), info.aofBase(), point);
  }

  private long number() {
    return Numbers.parseLong(value).orElse(0);
  }

  private void readRecord(int type) {
    readKey();
    boolean isDead = deadlineMillis != Expiry.NO_DEADLINE && deadlineMillis < nowMillis;
    if (type == RdbType.STRING) {
      in.string(value);
      if (isDead) {
        leaveOut();
      } else {
        put(null);
      }
    } else {
      readObject(type, isDead);
    }
    deadlineMillis = Expiry.NO_DEADLINE;
    idleSeconds = Arrivals.UNKNOWN;
    frequency = Arrivals.UNKNOWN;
  }

  private void leaveOut() {
    expired++;
    leftOut.dead(arrivals.database(), key);
  }

  /// The key is copied: the next read may overwrite it.
  private void readKey() {
    in.string(value);
    if (value.length() > keyBytes.length) {
      keyBytes = new byte[Math.max(value.length(), 2 * keyBytes.length)];
    }
    value.copyTo(keyBytes, 0);
    key.set(keyBytes, 0, value.length());
  }

  private void readObject(int type, boolean isDead) {
    if (!format.reads(type)) {
      throw new RdbException(
          String.format(
              Locale.ROOT,
              "At byte %d key \"%s\" holds %s, which is not supported.",
              in.position(),
              key,
              RdbType.nameOf(type)));
    }
    Value object = format.read(type, in, keyspace);
    if (object == null) {
      empty++;
      leftOut.empty(arrivals.database(), key);
    } else if (isDead) {
      object.release(Integer.MAX_VALUE);
      leaveOut();
    } else {
      put(object);
    }
  }

  /// @param object the key's value, or null if it is the string in [#value]
  private void put(Value object) {
    arrivals.add(key, value, object, deadlineMillis, idleSeconds, frequency);
    keys++;
  }

  private void end() {
    ended = true;
    arrivals.putAll();
    keyspace.expect(0);
    if (version < CHECKSUM_SINCE) {
      return;
    }
    long sum = in.checksum();
    boolean sums = in.sums();
    long told = in.int64();
    if (sums && told != 0 && told != sum) {
      throw new RdbException(
          String.format(
              Locale.ROOT,
              "RDB CRC error: the snapshot's checksum is %016x, its bytes have %016x.",
              told,
              sum));
    }
  }
}
