/// Time limits for tests, which allow for a loaded machine and a debugger.
package dev.rediscover.lessons.limits;
