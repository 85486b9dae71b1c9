/// Builds the handout, the student repository of a graded class. See `docs/handout.md`.
package dev.rediscover.workshop.handout;
