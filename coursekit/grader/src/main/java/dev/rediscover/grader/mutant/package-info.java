/// The kill matrix: wrong solutions, each with the test that must find it out.
///
/// The form of the lists is in `docs/authoring.md`.
package dev.rediscover.grader.mutant;
