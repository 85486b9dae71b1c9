/// The Raft port. [RaftTransport] extends Ratis' gRPC transport with authentication, ReadIndex,
/// leader leases and vote restrictions.
///
/// [RaftTransport], [RatisReplication], [DurableReplies], [SnapshotReceiver], `CommitGuard`,
/// [RewindingLogAppender] and `AgreedLogs` work around defects of Ratis 3.3.0, and the first and
/// the last two use its private fields.
/// Review them and run the long fault tests of `docs/fault-injection.md` before upgrading Ratis.
/// [FirstCandidate] also uses a private field and a package-private method of Ratis, and
/// [SnapshotChunks] depends on the order in which Ratis sends a snapshot.
package dev.rediscover.server.raft.rpc;
