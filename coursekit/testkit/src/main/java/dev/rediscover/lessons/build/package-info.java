/// What the tools say about compiled code: the screen of a compile error, and the check that every
/// name behind `-Dtest=` is there.
package dev.rediscover.lessons.build;
