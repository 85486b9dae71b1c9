package dev.rediscover.server.management;

import dev.rediscover.config.Config;
import dev.rediscover.engine.Engine;
import dev.rediscover.engine.admission.JvmMemoryLimits;
import dev.rediscover.scripting.Functions;
import dev.rediscover.scripting.Scripts;
import dev.rediscover.server.info.InfoLines;
import dev.rediscover.server.info.InfoSection;
import dev.rediscover.server.info.MemoryFigures;
import java.util.function.Supplier;

/// INFO memory: what the data take, what the pages, the heap and the process take for them.
///
/// Thread: engine.
record MemorySection(
    Engine engine,
    Supplier<MemoryOverheads> overheads,
    Scripts scripts,
    Functions functions,
    Config config)
    implements InfoSection {
  @Override
  public void write(InfoLines lines) {
    MemoryFigures figures = MemoryFigures.of(engine.memory());
    MemoryOverheads parts = overheads.get();
    long systemBytes = JvmMemoryLimits.ofThisJvm().systemBytes();
    used(figures, lines);
    lines
        .line("allocator_allocated", figures.used())
        .line("allocator_active", figures.held())
        .line("allocator_resident", figures.heap())
        .line("allocator_muzzy", 0)
        .bytes("total_system_memory", systemBytes == Long.MAX_VALUE ? 0 : systemBytes);
    scripts(lines);
    lines
        .line("maxmemory", config.memory.maxmemory.text())
        .line("maxmemory_human", InfoLines.human(config.memory.maxBytes()))
        .line("maxmemory_policy", config.memory.maxmemoryPolicy.text())
        .excess("allocator_frag", figures.inPages())
        .excess("allocator_rss", figures.onHeap())
        .excess("rss_overhead", figures.besideHeap())
        .excess("mem_fragmentation", figures.all())
        .line("mem_not_counted_for_evict", figures.replicas() + engine.memory().migrationBytes())
        .line("mem_replication_backlog", figures.backlog())
        .line("mem_total_replication_buffers", figures.backlog() + figures.replicas())
        .line("mem_clients_slaves", figures.replicas())
        .line("mem_clients_normal", parts.clients())
        .line("mem_cluster_links", parts.clusterLinks())
        .line("mem_aof_buffer", parts.aofBuffer())
        .line("mem_allocator", "rediscover-arena")
        .line("mem_overhead_db_hashtable_rehashing", parts.rehashing())
        .line("active_defrag_running", 0)
        .line("lazyfree_pending_objects", engine.keyspaces().lazyFreePending())
        .line("lazyfreed_objects", engine.keyspaces().lazyFreed())
        .line("mem_slot_migration_buffers", engine.memory().migrationBytes())
        .line("memory_ceiling", engine.budget().ceiling().bytes())
        .line("memory_ceiling_used", engine.budget().ceiling().usedBytes())
        .line("memory_reserve", engine.budget().ceiling().reserveBytes())
        .line("used_memory_heap", figures.heap())
        .line("total_heap_memory", Runtime.getRuntime().totalMemory());
  }

  private static void used(MemoryFigures figures, InfoLines lines) {
    lines
        .bytes("used_memory", figures.used())
        .bytes("used_memory_rss", figures.process())
        .bytes("used_memory_peak", figures.peak())
        .line("used_memory_peak_perc", percent(figures.peakPercent()))
        .line("used_memory_overhead", figures.overhead())
        .line("used_memory_startup", figures.start())
        .line("used_memory_dataset", figures.dataset())
        .line("used_memory_dataset_perc", percent(figures.datasetPercent()));
  }

  /// What Lua takes is beside the heap.
  private void scripts(InfoLines lines) {
    long machine = scripts.machineBytes();
    lines
        .line("used_memory_lua", machine)
        .line("used_memory_vm_eval", machine)
        .line("used_memory_lua_human", InfoLines.human(machine))
        .line("used_memory_scripts_eval", scripts.bytes())
        .line("number_of_cached_scripts", scripts.count())
        .line("number_of_functions", functions.countFunctions())
        .line("number_of_libraries", functions.count())
        .line("used_memory_vm_functions", functions.machineBytes())
        .bytes("used_memory_vm_total", machine + functions.machineBytes())
        .line("used_memory_functions", functions.bytes())
        .bytes("used_memory_scripts", scripts.bytes() + functions.bytes());
  }

  private static String percent(double percent) {
    return InfoLines.fixed(percent, 2) + "%";
  }
}
