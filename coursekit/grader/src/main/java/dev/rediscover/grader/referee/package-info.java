/// The part of the grader that runs in a submission's own process: it runs the tests there, and signs
/// what came of them.
///
/// It is put into a module of its own that opens nothing, so that the submission can't look into it. All
/// else that the process needs lies on its class path.
package dev.rediscover.grader.referee;
