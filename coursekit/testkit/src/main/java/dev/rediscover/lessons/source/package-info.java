/// Sources as texts: the marks of a solution, the starter that is made of it, the members of a file, and
/// a compiler that needs no files. The workshop makes the starters with it; a learner's commands give one
/// exercise back, or put the reference in its place.
package dev.rediscover.lessons.source;
