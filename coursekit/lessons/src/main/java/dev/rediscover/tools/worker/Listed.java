package dev.rediscover.tools.worker;

/// A test method that a module has.
///
/// @param test the test: `dev.rediscover.store.DictTest#find_equalBytes_findsTheRecord`
/// @param exercise the exercise it judges, or nothing
/// @param points what its `@Exercise` says the exercise is worth
/// @param step the number of its `@Step`, or 0
/// @param hint the number in its `@SeeHint`, or 0
public record Listed(String test, String exercise, int points, int step, int hint) {}
