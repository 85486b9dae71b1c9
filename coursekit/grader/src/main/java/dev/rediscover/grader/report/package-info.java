/// What the grader writes: pages for people, and the files that other programs read. One class for each
/// format.
package dev.rediscover.grader.report;
