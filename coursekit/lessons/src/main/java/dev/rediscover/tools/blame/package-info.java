/// `./course blame`: traces a failing test to the learner's methods.
package dev.rediscover.tools.blame;
