package dev.rediscover.lessons.desk;

import org.jspecify.annotations.NullMarked;

/// Holds the name that the released API lists as the supertype of `Watch`.
@NullMarked
interface WatchedWeek {
  interface Hands {}
}
