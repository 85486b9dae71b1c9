/// What results are worth: exercises, points, late days, and the instructor's settings for them.
package dev.rediscover.grader.score;
