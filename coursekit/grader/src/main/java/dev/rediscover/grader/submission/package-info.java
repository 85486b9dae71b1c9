/// What people hand in: folders, zips and clones, their sources, and the classes that come of them. Nothing
/// here runs a line of theirs.
package dev.rediscover.grader.submission;
