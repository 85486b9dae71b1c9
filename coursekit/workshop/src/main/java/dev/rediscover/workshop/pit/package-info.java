/// Changes our solutions by a program, PIT, and counts what the tests notice.
///
/// The mutant lists hold model-written plausible mistakes. PIT complements them mechanically: it
/// negates every comparison, removes every call, and so on. What no
/// test notices is a hole in the tests, or explained in `coursekit/workshop/survivors.md`.
package dev.rediscover.workshop.pit;
