/// Compares a submission's code with the reference solution and its mutants, ignoring layout,
/// comments and names.
@NullMarked
package dev.rediscover.grader.similarity;

import org.jspecify.annotations.NullMarked;
