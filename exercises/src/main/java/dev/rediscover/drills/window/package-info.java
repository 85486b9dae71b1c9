/// The drill `window-counter`: a counter of recent hits, in four levels.
package dev.rediscover.drills.window;
