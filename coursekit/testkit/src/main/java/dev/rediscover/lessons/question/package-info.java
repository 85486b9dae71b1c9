/// The exercises that ask what somebody has understood: predictions, whose answers are kept as hashes,
/// and bug hunts, in which a learner's test has to find out a wrong solution.
package dev.rediscover.lessons.question;
