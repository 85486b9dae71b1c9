/// Exercises that were replaced, but that older clones still use. Other packages start from
/// [dev.rediscover.lessons.retired.RetiredExercises]. This package is part of the test support.
package dev.rediscover.lessons.retired;
