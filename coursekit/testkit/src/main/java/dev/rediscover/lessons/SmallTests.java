package dev.rediscover.lessons;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/// Limits each Jupiter test of a class to about two CPU seconds, so that an endless loop is
/// reported early. The usual limit still covers waiting. Simulations are exempt, and so is a
/// [LargeTest].
///
/// Use it only for single-threaded tests with small inputs, for which the reference needs a few
/// tens of milliseconds at most. A slow but correct solution must still pass.
@NullMarked
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface SmallTests {}
