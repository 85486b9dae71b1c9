/// The instructor's command: grades a folder of submissions, and writes the reports.
package dev.rediscover.grader.grade;
