/// Raft: several nodes agree on one log, and go on as long as a majority of them can talk to each other. All of it
/// is a pure state machine, [dev.rediscover.raft.RaftNode].
///
/// | | |
/// |---|---|
/// | [dev.rediscover.raft.Election] | who leads |
/// | [dev.rediscover.raft.RaftLog] | what was agreed on, and what may yet be |
/// | [dev.rediscover.raft.Followers] | how far the others are |
/// | [dev.rediscover.raft.Reads] | answers that are never old |
/// | [dev.rediscover.raft.ReplicatedMachine] | a service on top of it all, whose commands run once |
///
/// Source: Ongaro and Ousterhout, *In Search of an Understandable Consensus Algorithm*, 2014, and Ongaro's
/// dissertation of the same year.
package dev.rediscover.raft;
