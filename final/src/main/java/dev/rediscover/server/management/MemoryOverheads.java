package dev.rediscover.server.management;

import dev.rediscover.command.Databases;
import dev.rediscover.server.cluster.ClusterBus;
import dev.rediscover.server.core.ServerCore;
import dev.rediscover.server.scripting.ScriptingSubsystem;
import dev.rediscover.store.Keyspace;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// The subsystems' figures that both INFO memory and MEMORY STATS report, in bytes.
///
/// Thread: engine.
///
/// @param rehashingTables a count, not a size
@NullMarked
record MemoryOverheads(
    long clients,
    long clusterLinks,
    long aofBuffer,
    long scripts,
    long functions,
    long rehashing,
    long rehashingTables) {
  static MemoryOverheads of(ServerCore core, ScriptingSubsystem scripting, ClusterBus bus) {
    Databases databases = core.context().engine().databases();
    List<Keyspace> resizing =
        IntStream.range(0, databases.count())
            .mapToObj(databases::get)
            .filter(Keyspace::isRehashing)
            .toList();
    return new MemoryOverheads(
        core.io().limits().memory().bytes(),
        bus.links().stream().mapToLong(bus::unsentBytes).sum(),
        core.persistence().aof().figures().bufferedBytes(),
        scripting.scripts().bytes(),
        scripting.functions().bytes(),
        resizing.stream().mapToLong(Keyspace::rehashingBytes).sum(),
        resizing.size());
  }
}
