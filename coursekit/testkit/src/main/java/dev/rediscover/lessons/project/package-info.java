/// Finds, configures and builds the server of a learner on the project track.
package dev.rediscover.lessons.project;
