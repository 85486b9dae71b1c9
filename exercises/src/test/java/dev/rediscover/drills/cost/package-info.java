/// Checks a drill's complexity by counting operations and bytes, so that the result is the same on
/// every machine.
package dev.rediscover.drills.cost;
