/// `./course reset` and `./course compare`, the merge of two versions of a source file, and the
/// updater's entry point.
package dev.rediscover.lessons.desk;
