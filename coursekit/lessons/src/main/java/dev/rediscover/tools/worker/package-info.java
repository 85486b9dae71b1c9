/// Runs tests in child JVMs, for `./course test`, watch mode, blame and the course's proofs. A worker
/// process takes a [dev.rediscover.tools.worker.Job] and reports test by test. For a proof it first
/// compiles a change in memory, and loads it with the tests in a class loader of its own.
///
/// A test that hangs or ends the process costs one worker, never its parent. The grader's referee
/// packs this package into its sealed module.
package dev.rediscover.tools.worker;
