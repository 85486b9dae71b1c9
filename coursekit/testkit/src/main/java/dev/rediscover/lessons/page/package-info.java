/// The parser of lesson pages, which the learner's tools and the course proof share.
package dev.rediscover.lessons.page;
