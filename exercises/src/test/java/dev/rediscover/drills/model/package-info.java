/// Compares a drill with a simple model of its page, on seeded random calls.
package dev.rediscover.drills.model;
