/// `./course reset` and `./course compare`. The other classes are released names that forward to
/// their feature's package. Add nothing here.
package dev.rediscover.lessons.desk;
