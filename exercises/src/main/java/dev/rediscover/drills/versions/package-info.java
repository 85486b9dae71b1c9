/// The drill `versioned-store`: a key-value store that keeps its history, in four levels.
package dev.rediscover.drills.versions;
