/// The results of a test run, and the progress board and failure screens that show them.
package dev.rediscover.lessons.board;
