package dev.rediscover.server.management;

import static dev.rediscover.types.MapReply.field;

import dev.rediscover.command.Databases;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.server.info.MemoryFigures;
import dev.rediscover.server.info.MemoryFigures.Excess;
import dev.rediscover.store.Keyspace;
import dev.rediscover.types.DoubleReply;
import java.util.LinkedHashMap;
import java.util.Map;

/// What MEMORY STATS answers: the figures under the names that they have in Redis.
///
/// Thread: engine.
final class MemoryStats {
  private final RespWriter reply;
  private final Map<String, Runnable> entries = new LinkedHashMap<>();

  private long tableBytes;

  private MemoryStats(RespWriter reply) {
    this.reply = reply;
  }

  static void write(
      MemoryFigures figures, MemoryOverheads parts, Databases databases, RespWriter reply) {
    MemoryStats stats = new MemoryStats(reply);
    stats.put("peak.allocated", figures.peak());
    stats.put("total.allocated", figures.used());
    stats.put("startup.allocated", figures.start());
    stats.put("replication.backlog", figures.backlog());
    stats.put("clients.slaves", figures.replicas());
    stats.put("clients.normal", parts.clients());
    stats.put("cluster.links", parts.clusterLinks());
    stats.put("aof.buffer", parts.aofBuffer());
    stats.put("lua.caches", parts.scripts());
    stats.put("functions.caches", parts.functions());
    stats.databases(databases);
    stats.keys(figures, parts, databases.size());
    stats.put("allocator.allocated", figures.used());
    stats.put("allocator.active", figures.held());
    stats.put("allocator.resident", figures.heap());
    stats.put("allocator.muzzy", 0);
    stats.excess("allocator-fragmentation", figures.inPages());
    stats.excess("allocator-rss", figures.onHeap());
    stats.excess("rss-overhead", figures.besideHeap());
    stats.put("fragmentation", figures.all().ratio());
    stats.put("fragmentation.bytes", figures.all().bytes());
    stats.write();
  }

  private void keys(MemoryFigures figures, MemoryOverheads parts, long count) {
    put("overhead.db.hashtable.lut", tableBytes);
    put("overhead.db.hashtable.rehashing", parts.rehashing());
    put("overhead.total", figures.overhead());
    put("db.dict.rehashing.count", parts.rehashingTables());
    put("keys.count", count);
    put("keys.bytes-per-key", count == 0 ? 0 : (figures.used() - figures.start()) / count);
    put("dataset.bytes", figures.dataset());
    put("dataset.percentage", figures.datasetPercent());
    put("peak.percentage", figures.peakPercent());
  }

  private void databases(Databases databases) {
    for (int i = 0; i < databases.count(); i++) {
      Keyspace keyspace = databases.get(i);
      tableBytes += keyspace.overheadBytes();
      if (keyspace.size() > 0) {
        entries.put("db." + i, () -> write(keyspace));
      }
    }
  }

  private void write(Keyspace keyspace) {
    long deadlines = keyspace.expiry().bytes();
    reply.map(2);
    field(reply, "overhead.hashtable.main", keyspace.overheadBytes() - deadlines);
    field(reply, "overhead.hashtable.expires", deadlines);
  }

  private void excess(String name, Excess excess) {
    put(name + ".ratio", excess.ratio());
    put(name + ".bytes", excess.bytes());
  }

  private void put(String name, long number) {
    entries.put(name, () -> reply.integer(number));
  }

  private void put(String name, double number) {
    entries.put(name, () -> DoubleReply.write(number, reply));
  }

  /// A map's head tells how many entries follow, so they are gathered first.
  private void write() {
    reply.map(entries.size());
    entries.forEach((name, value) -> {
      reply.bulk(name);
      value.run();
    });
  }
}
