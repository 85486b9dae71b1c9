package dev.rediscover.net;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.SipHash;
import dev.rediscover.bytes.Slice;
import dev.rediscover.eviction.Candidates;
import dev.rediscover.eviction.EvictionPolicy;
import dev.rediscover.eviction.EvictionSettings;
import dev.rediscover.eviction.Evictions;
import dev.rediscover.eviction.MemoryLimit;
import dev.rediscover.expiry.ActiveExpiry;
import dev.rediscover.expiry.Deadlines;
import dev.rediscover.expiry.ExpireOptions;
import dev.rediscover.expiry.ExpireTime;
import dev.rediscover.expiry.ExpiryCycle;
import dev.rediscover.expiry.ExpiryException;
import dev.rediscover.expiry.ExpiryTuning;
import dev.rediscover.expiry.Lifetime;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import dev.rediscover.store.ByteArena;
import dev.rediscover.store.Dict;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.StoreException;
import java.security.SecureRandom;
import java.util.Locale;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;

/// The data and the few commands of [EventLoopServer]: one keyspace with lazy and active expiration
/// and exact LRU eviction.
///
/// Thread: engine.
@NullMarked
final class CheckpointCache {
  private static final String USAGE =
      "ERR supported commands: PING, SET key value, SETEX key seconds value, GET key, DEL key,"
          + " EXPIRE key seconds, TTL key, DBSIZE, QUIT";

  private final Keyspace keyspace;
  private final MemoryLimit limit;
  private final ExpiryCycle expiry = new ExpiryCycle(System::nanoTime, ExpiryTuning.DEFAULT);
  private final Slice value = new Slice();
  private long nowMillis = System.currentTimeMillis();

  /// @param maxBytes `maxmemory`, or 0 for no limit
  CheckpointCache(long maxBytes) {
    var seeds = new SecureRandom();
    var random = new SplittableRandom();
    var hash = new SipHash(seeds.nextLong(), seeds.nextLong());
    keyspace = new Keyspace(new Dict(new ByteArena(), hash, Evictions.SPARE_INTS));

    var deadlines = new Deadlines(() -> nowMillis);
    keyspace.plugIn(deadlines);
    expiry.add(new ActiveExpiry(keyspace, deadlines, random, ExpiryTuning.DEFAULT));

    limit = new MemoryLimit(() -> keyspace.usedBytes(), () -> nowMillis, random);
    limit.add(
        keyspace,
        Candidates.of(() -> deadlines.size(), deadlines::random, handle -> deadlines.has(handle)));
    limit.use(EvictionPolicy.ALLKEYS_LRU, EvictionSettings.DEFAULT.withExactLru(true));
    limit.setMaxBytes(maxBytes);
  }

  /// Reads the clock, which then stands still until the next iteration of the event loop.
  void updateClock() {
    nowMillis = System.currentTimeMillis();
  }

  /// Periodic work, like Redis' `serverCron`.
  void tick() {
    expiry.slow();
    keyspace.rehash(100);
  }

  /// Work at the end of every iteration, like Redis' `beforeSleep`.
  void beforeSleep() {
    expiry.fast();
  }

  /// Executes one command and writes its reply.
  ///
  /// @return false after QUIT
  boolean execute(Words command, RespWriter reply) {
    String name = command.word(0).toString().toUpperCase(Locale.ROOT);
    String nameAndArity = name + "/" + command.count();
    long mark = reply.mark();
    try {
      switch (nameAndArity) {
        case "PING/1" -> reply.simple("PONG");
        case "QUIT/1" -> reply.ok();
        case "DBSIZE/1" -> reply.integer(keyspace.size());
        case "GET/2" -> get(command.word(1), reply);
        case "DEL/2" -> reply.integer(keyspace.delete(command.word(1)) ? 1 : 0);
        case "TTL/2" -> reply.integer(ttlSeconds(command.word(1)));
        case "EXPIRE/3" -> reply.integer(expire(command.word(1), integer(command.word(2))) ? 1 : 0);
        case "SET/3" -> {
          put(command.word(1), command.word(2));
          reply.ok();
        }
        case "SETEX/4" -> {
          long seconds = integer(command.word(2));
          long deadline = ExpireTime.IN_SECONDS.deadlineMillisOfSet(seconds, nowMillis, "setex");
          keyspace.setDeadlineMillis(put(command.word(1), command.word(3)), deadline);
          reply.ok();
        }
        default -> reply.error(USAGE);
      }
    } catch (RespError | StoreException | ExpiryException e) {
      reply.rollback(mark);
      reply.error(Objects.requireNonNull(e.getMessage()));
    }
    return !nameAndArity.equals("QUIT/1");
  }

  private void get(Slice key, RespWriter reply) {
    if (keyspace.get(key, value)) {
      reply.bulk(value);
    } else {
      reply.nil();
    }
  }

  private int put(Slice key, Slice newValue) {
    if (limit.makeRoom() == MemoryLimit.Room.NONE) {
      throw new RespError(MemoryLimit.OUT_OF_MEMORY);
    }
    return keyspace.put(key, newValue);
  }

  private long ttlSeconds(Slice key) {
    return Lifetime.toSeconds(Lifetime.remainingMillis(keyspace, key, nowMillis));
  }

  private boolean expire(Slice key, long seconds) {
    long deadline = ExpireTime.IN_SECONDS.deadlineMillis(seconds, nowMillis, "expire");
    return Lifetime.limit(keyspace, key, deadline, ExpireOptions.NONE, nowMillis)
        != Lifetime.Outcome.NO_SUCH_KEY;
  }

  private static long integer(Slice argument) {
    return Numbers.parseLong(argument).orElseThrow(RespError::notAnInteger);
  }
}
