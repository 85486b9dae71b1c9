package dev.rediscover.server.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Replaces the settings of a test's [RunningServer]: names and values by turns.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Settings {
  String[] value();
}
