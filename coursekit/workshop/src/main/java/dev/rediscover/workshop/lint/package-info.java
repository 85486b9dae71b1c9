/// Static analysis of new code with Error Prone and NullAway: `./course author lint`.
@NullMarked
package dev.rediscover.workshop.lint;

import org.jspecify.annotations.NullMarked;
