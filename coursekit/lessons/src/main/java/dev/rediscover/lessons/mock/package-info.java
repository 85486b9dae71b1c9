/// `./course mock`: interview questions, coding rounds and design rounds.
package dev.rediscover.lessons.mock;
