package dev.rediscover.raft;

/// What the entries up to a place have led to. It stands in for them, so they can go.
///
/// @param end the last entry that it holds
/// @param members the members at that place
/// @param state what the service wrote of itself
public record Snapshot(Position end, Members members, String state) {}
