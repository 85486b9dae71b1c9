/// `./course watch`: tests an exercise whenever a file is saved.
package dev.rediscover.tools.watch;
