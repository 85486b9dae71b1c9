/// Connects RDB snapshots and the AOF to the settings and the data directory. The file handling
/// itself is in `storage`. The entry class is [PersistenceSubsystem].
///
/// ## Writing the AOF
///
/// 1. Effects accumulate in memory (`LogOutput.append`). A write's reply and all later replies to
///    that client are deferred (`Commits.ended`).
/// 2. At the end of the event-loop iteration, the engine writes the batch (`LogWriter.step`), and
///    `BackgroundFsync` syncs it later. With `appendfsync always`, the disk thread does both, and
///    the next batch waits briefly for clients that have just received a reply (`GroupCommit`).
/// 3. After the batch, the deferred replies are released in order (`CommitQueue.release`).
/// 4. When the AOF has grown enough, a rewrite replaces it with a snapshot (`RewriteRun`).
///
/// After a failed write the server retries, and `StorageGate` rejects write commands in the
/// meantime. With `appendfsync always` it exits instead.
package dev.rediscover.server.persistence;
