/// Memory admission decides, before a command allocates, whether the heap can hold the result. A
/// write that ran out of memory halfway would stop the server, so it has to be refused in advance.
///
/// ```
///   |-------------------------- capacity --------------------------|
///   |------------- ceiling -------------|--------- reserve --------|
///     data, tables, clients, and          the JVM's own objects,
///     whatever exceeds its share          and the shares
/// ```
///
/// The **capacity** follows from the heap and the container ([JvmMemoryLimits]). All servers of a
/// JVM fill one **ceiling** ([MemoryCeiling]), and the rest is the **reserve**. Memory that is soon
/// free again has a **share** of the reserve ([Share]), because a key that is evicted for it would
/// be lost for nothing. A server's **claim** is what it counts against the ceiling
/// ([MemoryAccount]).
///
/// [WriteAdmission] estimates a write's **demand** ([WriteCost]), and asks the server's
/// [MemoryBudget], which tries these in order:
///
/// 1. The **allowance**, a small amount that is claimed in advance, because adding up the usage is
///    too slow for each write. It shrinks near the ceiling, where a low estimate would matter.
/// 2. A new claim that includes the demand. Some writes may exceed the ceiling by the
///    **overdraft**.
/// 3. **Reclaiming**, which loses no key: it frees flushed keys and deleted values, advances a
///    snapshot ([SnapshotCopies]), and defragments pages ([FreeCells]).
/// 4. **Eviction**, if three times the write's size makes enough room ([EvictionForecast]). A write
///    does one step of a long eviction and leaves the rest as a **debt**, which the periodic task
///    repays. The debt is bounded, so sustained large writes soon do all of their own eviction.
///
/// Otherwise the write gets `OOM`. A write from the AOF, a primary or the Raft log only reclaims,
/// and is never refused. [RequestAdmission] checks the memory that connections hold.
///
/// The shares that one kind of load fills fit into the reserve together, but not all shares at
/// once, and the counters miss some memory. So large allocations are also checked against the real
/// heap, and the **canary** ([HeapCanary]) lowers the ceiling when the heap is fuller than claimed.
///
/// The package sees the engine only through [ManagedMemory].
package dev.rediscover.engine.admission;
