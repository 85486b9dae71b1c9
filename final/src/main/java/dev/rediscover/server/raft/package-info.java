/// Raft mode, on Apache Ratis. [RaftSubsystem] plugs it into the server, and replaces the commands
/// and INFO sections of replication and cluster mode with its own.
///
/// The leader executes commands as a standalone server does, but defers the replies:
///
/// 1. [RaftWriteBatcher] collects the effects of one event-loop iteration into a batch.
/// 2. The leader appends the batch to the log as one entry, or as [EntryChunks] if it is large. One
///    batch is in flight at a time, and the writes that arrive in the meantime form the next.
/// 3. Once a majority has persisted the entry, week 8's `ReplyRounds` releases the replies.
/// 4. [BatchApplier] applies it to each follower's engine.
///
/// For a batch of reads, the leader confirms its leadership by lease or ReadIndex. Published
/// messages travel through the log like writes. Only the leader expires keys; a follower hides an
/// expired key until the leader's DEL arrives.
///
/// The leader's engine runs ahead of the commit index. A leader that is deposed with uncommitted
/// writes therefore closes the connections that wait for them, and rebuilds its state from the last
/// snapshot and the log. Blocked clients receive an error, and transactions that use WATCH fail. A
/// member that cannot write its log leaves the group and retries until the log opens again.
///
/// [RaftSession] is the leadership and snapshot state machine, without I/O. [RaftMode],
/// [RaftDriver] and [RatisNode] connect it to the engine and to Ratis.
package dev.rediscover.server.raft;
