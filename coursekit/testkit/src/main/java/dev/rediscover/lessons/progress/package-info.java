/// Stores a learner's progress, and relates it to the code that the learner has written.
package dev.rediscover.lessons.progress;
