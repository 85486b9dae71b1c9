package dev.rediscover.lessons;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/// Assigns a test to one step of its [Exercise]. A method's annotation overrides its class's.
@NullMarked
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
public @interface Step {
  /// The number in the page's heading `### Step 2: ...`.
  int value();
}
