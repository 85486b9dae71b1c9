package dev.rediscover.lessons;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/// Names the hint that applies when a test fails. A method's annotation overrides its class's.
@NullMarked
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
public @interface SeeHint {
  /// The number in the summary `Hint 2: ...` on the page of the test's [Exercise].
  int value();
}
