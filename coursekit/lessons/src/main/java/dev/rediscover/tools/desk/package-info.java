/// `./course reset` and `./course compare`.
package dev.rediscover.tools.desk;
