/// Compares the files of Git commits. Like the rest of the updater, it uses only the JDK.
@NullMarked
package dev.rediscover.lessons.history;

import org.jspecify.annotations.NullMarked;
