/// Exercises that were replaced, but that older clones still use. Other packages use only
/// [dev.rediscover.lessons.retired.RetiredExercises] and the objects that it returns.
package dev.rediscover.lessons.retired;
