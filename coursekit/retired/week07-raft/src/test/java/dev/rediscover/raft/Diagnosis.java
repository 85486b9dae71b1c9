package dev.rediscover.raft;

/// The likely cause of a failed simulation.
///
/// @param owner the exercise or step whose code is at fault
/// @param hint the number of the hint on its page that applies, or 0
record Diagnosis(String owner, int hint, String cause) {}
