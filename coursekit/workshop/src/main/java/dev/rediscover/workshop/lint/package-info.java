/// Static analysis of new code with Error Prone and NullAway: `-Plint`.
@NullMarked
package dev.rediscover.workshop.lint;

import org.jspecify.annotations.NullMarked;
