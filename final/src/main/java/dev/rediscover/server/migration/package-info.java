/// Moves data between nodes: atomic slot migration, CLUSTER REBALANCE and, in `keys`, MIGRATE. The
/// entry class is [MigrationSubsystem].
///
/// CLUSTER MIGRATESLOTS runs an [ExportJob] on the source and an [ImportJob] on the target, which
/// are connected through the target's client port. [SlotMigration] lists their states and legal
/// transitions.
///
/// 1. The registry, [SlotMigrations], validates all requested ranges before it starts any job.
/// 2. The target records the import in its [ImportJournal], which hides the slots from DBSIZE,
///    KEYS, RANDOMKEY and SCAN, and then clears them.
/// 3. The source sends a [SlotSnapshot], followed by the writes made since ([LeavingWrites]),
///    which it slows if the target does not catch up ([WriteThrottle]).
/// 4. When the target has nearly caught up, the source pauses writes to the slots, and finally
///    reads ([SlotOwnership]).
/// 5. The target claims the slots with a new config epoch, persists it and broadcasts it.
/// 6. The source redirects the paused clients and deletes its keys ([MigratedKeyCleanup]).
///
/// Until it claims the slots, the target treats them as a replica would: it neither expires nor
/// evicts their keys, and it applies the source's commands without reading its clock.
///
/// A handover and a failover both assign slots under a new epoch, so they must not overlap. A
/// planned failover ends the node's migrations before it pauses writes, and waits for a handover
/// that has begun. The target refuses the handover of a source that has failed or been replaced.
///
/// A connection failure before the handover leaves ownership unchanged. After a failure during the
/// handover only the target knows the outcome, so the source keeps the slots paused and polls the
/// target, or its successor ([TargetShard]), until it gets a definite answer.
///
/// [RebalanceCommand] computes a plan, and [Rebalancing] sends MIGRATESLOTS to each source.
package dev.rediscover.server.migration;
