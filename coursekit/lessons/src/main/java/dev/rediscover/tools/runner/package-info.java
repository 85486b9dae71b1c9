/// Selects a module's tests, and runs them with the board in a child JVM.
package dev.rediscover.tools.runner;
