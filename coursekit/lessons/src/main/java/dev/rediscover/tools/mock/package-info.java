/// `./course mock`: interview questions, and coding, debugging and design rounds.
package dev.rediscover.tools.mock;
