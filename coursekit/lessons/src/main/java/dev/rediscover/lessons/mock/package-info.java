/// `./course mock`: interview questions, and coding, debugging and design rounds.
package dev.rediscover.lessons.mock;
