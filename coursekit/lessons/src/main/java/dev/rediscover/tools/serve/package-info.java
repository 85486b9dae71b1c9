/// Runs the finished server on the learner's code. The reference is merged in as bytecode, because
/// a handout has no source of it.
package dev.rediscover.tools.serve;
