/// Starts Git and compares the files of commits. Like the updater, it uses only the JDK.
@NullMarked
package dev.rediscover.tools.history;

import org.jspecify.annotations.NullMarked;
