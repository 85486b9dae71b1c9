package dev.rediscover.grader.report;

/// Two submissions that resemble each other.
///
/// @param share how much of them is the same: from 0 to 1
public record Alike(String one, String other, double share) {}
