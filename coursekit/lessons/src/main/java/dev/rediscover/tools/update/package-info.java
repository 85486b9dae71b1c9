/// Parts of `./course update`. An old clone runs them from source, with only the JDK. The JDK's
/// launcher does not compile this file, so the annotation is here instead of on each class.
@NullMarked
package dev.rediscover.tools.update;

import org.jspecify.annotations.NullMarked;
