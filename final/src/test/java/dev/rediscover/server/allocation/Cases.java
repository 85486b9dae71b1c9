package dev.rediscover.server.allocation;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The commands in which allocations fail. [Fixture] describes the keys that they use.
///
/// Commas separate cases. Within a case, semicolons separate commands, of which only the last one
/// meets the failure. A tilde stands for a space inside an argument, and a caret for a line break.
final class Cases {
  /// @param needsNewServer whether the commands change more than FLUSHALL undoes
  /// @param mayStop whether a fail-stop is an acceptable outcome
  record Case(Fixture fixture, List<String> commands, boolean needsNewServer, boolean mayStop) {
    String command() {
      return commands.getLast();
    }

    @Override
    public String toString() {
      return fixture + ": " + String.join("; ", commands);
    }
  }

  private static final String READS =
      """
      DUMP h, DUMP z, EXISTS s l, EXPIRETIME s, PEXPIRETIME s, TTL s, PTTL s, KEYS *, RANDOMKEY
      SCAN 0, TOUCH s, TYPE l, DBSIZE, SORT_RO e ALPHA GET h->b, MEMORY USAGE h, WATCH s h
      OBJECT ENCODING h, OBJECT IDLETIME s, OBJECT REFCOUNT s
      GET s, MGET s n, GETRANGE s 0 1, SUBSTR s 0 1, STRLEN s, DIGEST s, LCS s n
      BITCOUNT s, BITPOS s 1, GETBIT s 1, BITFIELD_RO s GET u8 0
      HGET h a, HMGET h a b, HEXISTS h a, HGETALL h, HKEYS h, HVALS h, HLEN h, HSTRLEN h b
      HRANDFIELD h 2, HSCAN h 0, HTTL h FIELDS 1 a, HPTTL h FIELDS 1 a
      HEXPIRETIME h FIELDS 1 a, HPEXPIRETIME h FIELDS 1 a
      LINDEX l 1, LLEN l, LPOS l b, LRANGE l 0 -1
      SCARD e, SISMEMBER e a, SMISMEMBER e a d, SMEMBERS e, SRANDMEMBER e 2, SSCAN e 0
      SDIFF e e2, SINTER e e2, SINTERCARD 2 e e2, SUNION e e2
      ZCARD z, ZCOUNT z 1 2, ZLEXCOUNT z - +, ZSCORE z a, ZMSCORE z a d, ZRANK z b, ZREVRANK z b
      ZRANGE z 0 -1, ZREVRANGE z 0 -1, ZRANGEBYSCORE z 1 2, ZREVRANGEBYSCORE z 2 1
      ZRANGEBYLEX z - +, ZREVRANGEBYLEX z + -, ZRANDMEMBER z 2, ZSCAN z 0
      ZDIFF 2 z e2, ZINTER 2 z e, ZINTERCARD 2 z e, ZUNION 2 z e
      XLEN x, XRANGE x - +, XREVRANGE x + -, XREAD STREAMS x 0
      GEODIST g a b, GEOHASH g a, GEOPOS g a, GEORADIUS_RO g 13 38 50 km
      GEORADIUSBYMEMBER_RO g a 50 km, GEOSEARCH g FROMLONLAT 13 38 BYRADIUS 50 km
      PFCOUNT p, PFCOUNT p missing, MULTI; GET s; HGETALL h; EXEC
      """;

  /// These reply with an error if the key has expired.
  private static final String READS_OF_LIVE_KEYS =
      """
      XINFO STREAM x FULL, XINFO GROUPS x, XINFO CONSUMERS x g, XPENDING x g - + 10
      INFO keyspace, MEMORY STATS, MEMORY DOCTOR, DEBUG OBJECT h
      """;

  private static final String WRITES =
      """
      COPY h new, DEL s h, UNLINK z, MOVE s 1, RENAME h new, RENAMENX h new, SORT e ALPHA STORE new
      EXPIRE s 99, PEXPIRE s 99, EXPIREAT s 9000000000, PEXPIREAT s 9000000000000
      EXPIRE s 99; PERSIST s, RESTORE new 0 $DUMP, RESTORE-ASKING new 0 $DUMP
      SET new v EX 99, SETEX new 99 v, PSETEX new 99 v, SETNX new v, GETSET s v, GETDEL s
      GETEX s EX 99, MSET s 1 new 2, MSETNX new 1 newer 2, MSETEX 1 new v EX 99, APPEND s v
      SETRANGE s 99 v, INCR n, DECR n, INCRBY n 2, DECRBY n 2, INCRBYFLOAT n 0.5
      DELEX n IFEQ 10, DELIFEQ n 10, SETBIT s 99 1, BITFIELD s SET u8 0 3, BITOP OR new s n
      HSET h d $LONG, HMSET h d 4, HSETNX h d 4, HDEL h a, HINCRBY h a 1, HINCRBYFLOAT h a 0.5
      HEXPIRE h 99 FIELDS 1 a, HPEXPIRE h 99 FIELDS 1 a, HEXPIREAT h 9000000000 FIELDS 1 a
      HPEXPIREAT h 9000000000000 FIELDS 1 a, HEXPIRE h 99 FIELDS 1 a; HPERSIST h FIELDS 1 a
      HGETDEL h FIELDS 1 a, HGETEX h EX 99 FIELDS 1 a, HSETEX h EX 99 FIELDS 1 d 4
      LPUSH l d, RPUSH l d, LPUSHX l d, RPUSHX l d, LINSERT l BEFORE b d, LSET l 0 d, LREM l 1 b
      LTRIM l 1 1, LPOP l, RPOP l, LMPOP 1 l LEFT, LMOVE l new LEFT LEFT, RPOPLPUSH l new
      BLPOP l 0, BRPOP l 0, BLMPOP 0 1 l LEFT, BLMOVE l new LEFT LEFT 0, BRPOPLPUSH l new 0
      SADD e $LONG, SREM e a, SPOP e2, SMOVE e e2 b
      SDIFFSTORE new e e2, SINTERSTORE new e e2, SUNIONSTORE new e e2
      ZADD z 4 $LONG, ZINCRBY z 5 a, ZREM z a, ZPOPMIN z, ZPOPMAX z, ZMPOP 1 z MIN
      BZPOPMIN z 0, BZPOPMAX z 0, BZMPOP 0 1 z MIN, ZRANGESTORE new z 0 1
      ZREMRANGEBYRANK z 0 0, ZREMRANGEBYSCORE z 1 1, ZREMRANGEBYLEX z [a [a
      ZDIFFSTORE new 2 z e2, ZINTERSTORE new 2 z e2, ZUNIONSTORE new 2 z e2
      XADD x 3-1 f v, XDEL x 1-1, XTRIM x MAXLEN 0, XSETID x 9-9, XACK x g 1-1
      XDELEX x DELREF IDS 1 1-1, XACKDEL x g IDS 1 1-1
      XREADGROUP GROUP g c STREAMS x >, XCLAIM x g d 0 1-1, XAUTOCLAIM x g d 0 0
      XGROUP CREATE x new 0, XGROUP DESTROY x g, XGROUP SETID x g 2-1
      XGROUP CREATECONSUMER x g d, XGROUP DELCONSUMER x g c
      GEOADD g 14 38 c, GEORADIUS g 13 38 1 km STORE new, GEORADIUSBYMEMBER g a 1 km STORE new
      GEOSEARCHSTORE new g FROMMEMBER a BYRADIUS 1 km
      PFADD p d, PFMERGE new p, PFDEBUG TODENSE p
      FLUSHALL, FLUSHDB, DEBUG POPULATE 99; FLUSHALL ASYNC, SWAPDB 0 1
      MULTI; GET s; MSET n 1 new 2; HGETALL h; EXEC
      """;

  private static final String LIBRARY =
      "#!lua~name=lib^redis.register_function{function_name='f',flags={'no-writes'},"
          + "callback=function()~return~redis.call('GET','s')~end}";

  /// A script has one write, because it keeps its earlier writes if a later command fails.
  private static final String SCRIPTS =
      """
      EVAL redis.call('GET','s')~return~redis.call('MSET','n',1,'new',2) 0
      EVAL_RO return~redis.call('HGETALL','h') 0
      SCRIPT LOAD return~1, SCRIPT LOAD return~1; SCRIPT FLUSH
      SCRIPT LOAD return~1; EVALSHA $SHA 0, SCRIPT LOAD return~1; EVALSHA_RO $SHA 0
      FUNCTION LOAD $LIBRARY, FUNCTION LOAD $LIBRARY; FUNCTION DELETE lib
      FUNCTION LOAD $LIBRARY; FUNCTION FLUSH, FUNCTION LOAD $LIBRARY; FUNCTION DUMP
      FUNCTION LOAD $LIBRARY; FUNCTION RESTORE $FUNCTIONS REPLACE
      FUNCTION LOAD $LIBRARY; FCALL_RO f 0, FUNCTION LOAD $LIBRARY; FUNCTION STATS
      FUNCTION LOAD $LIBRARY; DEBUG RELOAD; FCALL f 0
      FUNCTION LOAD $LIBRARY; DEBUG RELOAD; FUNCTION LIST
      """;

  /// The first case has three pages of records in one database, and two in the other.
  private static final String POLICY_CHANGES =
      """
      DEBUG POPULATE 8200; SWAPDB 0 1; DEBUG POPULATE 4100; CONFIG SET maxmemory-policy allkeys-lru
      CONFIG SET maxmemory-policy allkeys-lfu
      CONFIG SET maxmemory-samples 9 maxmemory-policy allkeys-lru lfu-log-factor 3
      CONFIG SET maxmemory-policy allkeys-lru; CONFIG SET maxmemory-policy volatile-ttl
      CONFIG SET maxmemory-policy allkeys-lfu; CONFIG SET maxmemory-policy volatile-lru
      CONFIG SET maxmemory-policy allkeys-lru; CONFIG SET maxmemory-samples 9
      CONFIG SET maxmemory-policy allkeys-random, CONFIG SET lfu-decay-time 9
      """;

  private static final String ADMINISTRATION =
      """
      CONFIG SET maxmemory 1gb hz 20 maxmemory-policy allkeys-lru active-expire-effort 3
      CONFIG SET hash-max-listpack-entries 1 list-max-listpack-size 1 proto-max-bulk-len 2mb
      CONFIG SET appendonly yes, CONFIG SET appendonly yes; CONFIG SET appendonly no
      CONFIG SET repl-backlog-size 2mb notify-keyspace-events KEA
      CONFIG SET notify-keyspace-events KEA; CLIENT TRACKING ON BCAST; MSET s 1 new 2
      CONFIG SET maxmemory-policy allkeys-lfu; OBJECT FREQ s
      CONFIG SET maxmemory-policy allkeys-lru; CONFIG SET maxmemory 1; GET s
      SAVE, BGSAVE, BGREWRITEAOF, MEMORY PURGE, DEBUG POPULATE 20, DEBUG DIGEST, DEBUG RELOAD
      CONFIG SET appendonly yes; DEBUG LOADAOF, CONFIG SET save 3600~1; FLUSHALL
      """;

  private static final String SUBSCRIPTIONS =
      """
      HELLO 3; SUBSCRIBE a b c; UNSUBSCRIBE, HELLO 3; SUBSCRIBE a b c; UNSUBSCRIBE a a other c
      """;

  private static final String CLUSTER =
      """
      CLUSTER COUNTKEYSINSLOT 2592, CLUSTER GETKEYSINSLOT 2592 5, CLUSTER DELSLOTS 2592
      CLUSTER DELSLOTSRANGE 2592 2593, CLUSTER DELSLOTS 1; CLUSTER ADDSLOTS 1
      CLUSTER DELSLOTS 1; CLUSTER ADDSLOTSRANGE 1 1, CLUSTER SETSLOT 2592 STABLE
      CONFIG SET maxmemory-policy allkeys-lru
      """;

  /// Commands that change data only together with another server, a plugin or the process. They
  /// have no case, so they must be among those that stop the server whenever an allocation fails.
  static final Set<String> ALWAYS_STOP =
      names(
          """
          migrate replicaof slaveof failover sync psync replconf shutdown module|load module|loadex
          module|unload cluster|replicate cluster|reset cluster|failover cluster|flushslots
          cluster|migrateslots cluster|cancelslotmigrations cluster|syncslots cluster|rebalance
          raft|add raft|remove raft|restore raft|snapshot raft|transfer raft|check raft|digest
          """);

  /// Commands, and containers of commands, that do not touch the data. Connection and Pub/Sub
  /// commands and HELP subcommands need not be listed.
  static final Set<String> WITHOUT_DATA =
      names(
          """
          acl command latency slowlog config|get config|resetstat config|rewrite lastsave lolwut
          memory|malloc-stats module|list monitor role time wait waitaof pfselftest multi discard
          unwatch script|debug script|exists script|kill function|kill asking readonly readwrite
          cluster|bumpepoch cluster|count-failure-reports cluster|forget cluster|getslotmigrations
          cluster|info cluster|keyslot cluster|links cluster|meet cluster|myid cluster|myshardid
          cluster|nodes cluster|replicas cluster|saveconfig cluster|set-config-epoch cluster|shards
          cluster|slaves cluster|slots raft|forward raft|leader raft|nodes
          """);

  private Cases() {}

  private static Set<String> names(String text) {
    return Set.of(text.strip().split("\\s+"));
  }

  static final List<String> GROUPS =
      List.of(
          "policy changes", "reads", "writes", "scripts", "administration", "cluster", "pubsub");

  static List<Case> of(String group) {
    List<Case> cases = new ArrayList<>();
    switch (group) {
      case "policy changes" -> add(cases, POLICY_CHANGES, Fixture.COMPACT, true, false);
      case "reads" -> {
        add(cases, READS + READS_OF_LIVE_KEYS, Fixture.COMPACT, false, true);
        add(cases, READS + READS_OF_LIVE_KEYS, Fixture.LARGE, false, true);
        add(cases, READS, Fixture.EXPIRED, false, true);
        add(cases, "GET s, HGET h b, SCARD e, RANDOMKEY", Fixture.SNAPSHOT, false, true);
      }
      case "writes" -> add(cases, WRITES, Fixture.COMPACT, false, true);
      case "scripts" -> add(cases, SCRIPTS, Fixture.COMPACT, false, true);
      case "administration" -> add(cases, ADMINISTRATION, Fixture.COMPACT, true, true);
      case "cluster" -> add(cases, CLUSTER, Fixture.CLUSTER, true, true);
      case "pubsub" -> add(cases, SUBSCRIPTIONS, Fixture.COMPACT, true, false);
      default -> throw new IllegalArgumentException(group);
    }
    return cases;
  }

  private static void add(
      List<Case> cases, String table, Fixture fixture, boolean needsNewServer, boolean mayStop) {
    for (String text : table.strip().split(", |\n", -1)) {
      String expanded = text.replace("$LIBRARY", LIBRARY);
      cases.add(new Case(fixture, List.of(expanded.split("; ", -1)), needsNewServer, mayStop));
    }
  }
}
