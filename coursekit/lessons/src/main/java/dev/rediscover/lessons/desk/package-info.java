/// What a learner asks for beside the tests: watch an exercise while it is written, find the week that a
/// failure comes from, start an exercise over, compare it with the reference, take a newer course.
///
/// `./course` and `mvn -Dwatch` and the like call the programs here. What a learner wrote
/// is never deleted: whatever one of them replaces is in [dev.rediscover.lessons.update.Kept] first.
package dev.rediscover.lessons.desk;
