/// The students of a class: the roster, their extensions, and the CSV files that these come from.
@NullMarked
package dev.rediscover.grader.roster;

import org.jspecify.annotations.NullMarked;
