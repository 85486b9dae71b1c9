/// Compiles a learner's module incrementally, without Maven.
package dev.rediscover.tools.compile;
