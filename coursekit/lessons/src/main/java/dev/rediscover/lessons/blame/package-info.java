/// `./course blame`: traces a failing test to an exercise of an earlier week.
package dev.rediscover.lessons.blame;
