package dev.rediscover.lessons;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/// Marks tests that run after the quick ones.
///
/// A method is exempt from the limit of [SmallTests], and runs after the small tests of its class.
///
/// A class holds tests on real servers, which wait for a long time if the code is wrong. It runs
/// after all other Jupiter classes. Once a check has failed, a learner's run omits these tests
/// for that step and for the exercise's later ones.
@NullMarked
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface LargeTest {}
