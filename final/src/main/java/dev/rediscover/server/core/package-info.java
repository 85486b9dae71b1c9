/// What the subsystems share. [Subsystem] is the interface that each of them implements.
/// Their constructors take the [ServerCore], which holds [NodeContext] and the other immutable
/// groups of collaborators.
package dev.rediscover.server.core;
