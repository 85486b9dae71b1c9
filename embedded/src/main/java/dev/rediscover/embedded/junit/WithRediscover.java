package dev.rediscover.embedded.junit;

import dev.rediscover.embedded.Rediscover;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs a [Rediscover] on free ports for a test class or method, and passes it to every
/// constructor, life-cycle method and test that has a parameter of that type.
///
/// ```java
/// @WithRediscover(reset = true, settings = "notify-keyspace-events Ex")
/// class SessionTest {
///   @Test
///   void expires(Rediscover redis) { ... }
/// }
/// ```
///
/// Each annotated class or method has its own server, which is closed after its last test. A
/// `@Nested` class shares the server of the enclosing class unless it is annotated itself.
///
/// On a Spring test class, such as a `@SpringBootTest`, it also connects the application to the
/// server and makes the [Rediscover] a bean. The server then belongs to the application context, so
/// test classes that share a cached context share the server too. The application does not use the
/// server of an annotated method, so a context with a Redis client fails to load if only a method
/// or a nested class is annotated.
@NullMarked
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(RediscoverExtension.class)
public @interface WithRediscover {
  /// Whether to call [Rediscover#reset()] before each test. That closes all connections, so open
  /// them in a `@BeforeEach` method or in the test. With parallel execution, the tests that share
  /// the server then run one at a time.
  ///
  /// @return false by default, so that the tests share their data
  boolean reset() default false;

  /// The configuration of every node.
  ///
  /// @return lines of `redis.conf`, such as `"maxmemory 100mb"` or `"include redis.conf"`
  String[] settings() default {};

  /// See [Rediscover.Builder#replicas(int)].
  ///
  /// @return the number of replicas of each primary
  int replicas() default 0;

  /// See [Rediscover.Builder#cluster(int)].
  ///
  /// @return the number of primaries, or 0 for no cluster
  int cluster() default 0;

  /// See [Rediscover.Builder#raft(int)].
  ///
  /// @return the number of members, or 0 for no Raft group
  int raft() default 0;
}
