package dev.rediscover.quiz;

import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// One case of a [Generator].
///
/// @param text a paragraph on each line. Indented lines form a table and must not be wrapped.
/// @param answer the result of the reference solution, as the form prints it
/// @param mistaken the result under the generator's misconception
/// @param labels the numbers with which the steps label the answer's items, if they do
@NullMarked
record Question(String text, List<String> steps, String answer, String mistaken, List<Long> labels)
    implements Serializable {}
