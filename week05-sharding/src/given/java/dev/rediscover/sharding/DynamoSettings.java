package dev.rediscover.sharding;

import org.jspecify.annotations.NullMarked;

/// The configuration that all nodes of a Dynamo-style store share.
///
/// @param ring the members, of which there is at least one
/// @param replicationFactor N, the number of replicas of a key if the ring has that many nodes
/// @param timeoutMillis the time from a request's arrival to its deadline
@NullMarked
record DynamoSettings(
    Ring ring, int replicationFactor, long timeoutMillis, ReadRepair readRepair) {}
