package dev.rediscover.embedded.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.embedded.Rediscover;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import redis.clients.jedis.Jedis;

/// Runs Spring tests that flush their application's Redis, for which a second server stands in.
class SpringPlacementTest {
  @AutoClose private static final Rediscover REAL = Rediscover.builder().start();

  private static Jedis connect() {
    return new Jedis(REAL.uri(), 30_000);
  }

  static class Application {
    @Bean
    @Lazy
    Jedis client() {
      return connect();
    }
  }

  @SpringJUnitConfig(Application.class)
  @DirtiesContext
  abstract static class Flushing {
    @BeforeEach
    void flush(ApplicationContext context) {
      context.getBean("client", Jedis.class).flushAll();
    }
  }

  static class OnMethod extends Flushing {
    @Test
    @WithRediscover
    void runs() {}
  }

  static class InheritedMethod extends OnMethod {}

  static class InBeforeAll extends OnMethod {
    @BeforeAll
    static void flushFirst(@Autowired Jedis client) {
      client.flushAll();
    }
  }

  interface Contract {
    @Test
    @WithRediscover
    default void runs() {}
  }

  static class DefaultMethod extends Flushing implements Contract {}

  @Retention(RetentionPolicy.RUNTIME)
  @Test
  @WithRediscover
  @interface RedisTest {}

  static class Composed extends Flushing {
    @RedisTest
    void runs() {}
  }

  static class OnNested extends Flushing {
    @Nested
    @WithRediscover
    class Inner {
      @Test
      void runs() {}
    }
  }

  static class InheritedNested extends OnNested {}

  static class OnNestedMethod extends Flushing {
    @Nested
    class Inner implements Contract {}
  }

  @SpringJUnitConfig(value = GeneralType.Beans.class, inheritLocations = false)
  static class GeneralType extends OnMethod {
    static class Beans {
      @Bean
      AutoCloseable client() {
        return connect();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        OnMethod.class,
        InheritedMethod.class,
        InBeforeAll.class,
        DefaultMethod.class,
        Composed.class,
        OnNested.class,
        InheritedNested.class,
        OnNestedMethod.class,
        GeneralType.class
      })
  void contextWithAClient_failsBeforeTheTestReachesIt(Class<?> sample) {
    try (Jedis jedis = connect()) {
      jedis.set("order", "1");

      var summary = WithRediscoverTest.run(false, sample);

      assertThat(jedis.get("order")).isEqualTo("1");
      assertThat(summary.getFailures()).hasSize(1);
      assertThat(summary.getFailures().getFirst().getException())
          .rootCause()
          .hasMessageContaining("the Redis client 'client'")
          .hasMessageEndingWith("Put @WithRediscover on the class " + sample.getName());
    }
  }

  @SpringJUnitConfig(Object.class)
  @DirtiesContext
  static class WithoutClient implements Contract {}

  @SpringJUnitConfig(OnClassToo.Beans.class)
  @DirtiesContext
  @WithRediscover
  static class OnClassToo implements Contract {
    static class Beans {
      @Bean
      Jedis client(Rediscover redis) {
        return new Jedis(redis.uri(), 30_000);
      }
    }
  }

  @Test
  void contextThatCannotReachTheRealServer_loads() {
    var summary = WithRediscoverTest.run(false, WithoutClient.class, OnClassToo.class);

    assertThat(summary.getFailures()).extracting(it -> it.getException()).isEmpty();
    assertThat(summary.getTestsSucceededCount()).isEqualTo(2);
  }
}
