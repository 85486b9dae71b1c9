/// The grader's rules for a learner's bytecode. They are here so that the board can apply them in a
/// handout, which has no grader.
package dev.rediscover.lessons.inspection;
