package dev.rediscover.embedded.junit;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.util.ClassUtils;

/// Fails a context with a Redis client if only a method or nested class of its test has
/// [WithRediscover]. That client would use the application's real server, from the start of the
/// context on.
///
/// Thread: any.
///
/// @param clientTypes the client classes that are on the test's class path
@NullMarked
record SpringPlacementGuard(Class<?> testClass, List<Class<?>> clientTypes)
    implements ContextCustomizer, BeanPostProcessor {
  /// Returns null if no client library is present, so that the test shares its cached context.
  static @Nullable SpringPlacementGuard of(Class<?> testClass) {
    ClassLoader loader = testClass.getClassLoader();
    List<Class<?>> types =
        Stream.of(
                "org.springframework.data.redis.connection.RedisConnectionFactory",
                "org.springframework.data.redis.connection.ReactiveRedisConnectionFactory",
                "io.lettuce.core.AbstractRedisClient",
                "io.lettuce.core.api.StatefulConnection",
                "redis.clients.jedis.Jedis",
                "redis.clients.jedis.UnifiedJedis",
                "redis.clients.jedis.util.Pool",
                "org.redisson.api.RedissonClient",
                "org.redisson.api.RedissonReactiveClient",
                "org.redisson.api.RedissonRxClient",
                "org.redisson.jcache.JCacheManager")
            .filter(name -> ClassUtils.isPresent(name, loader))
            .<Class<?>>map(name -> ClassUtils.resolveClassName(name, loader))
            .toList();
    return types.isEmpty() ? null : new SpringPlacementGuard(testClass, types);
  }

  @Override
  public void customizeContext(
      ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
    // The definitions reveal a lazy client too, and an eager one before it connects.
    context.addBeanFactoryPostProcessor(beans -> {
      for (Class<?> type : clientTypes) {
        String[] names = beans.getBeanNamesForType(type, true, false);
        if (names.length > 0) {
          throw refusal(names[0]);
        }
      }
    });
    context.getBeanFactory().addBeanPostProcessor(this);
  }

  /// Finds a client whose definition declares a more general type.
  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (clientTypes.stream().anyMatch(type -> type.isInstance(bean))) {
      throw refusal(name);
    }
    return bean;
  }

  private IllegalStateException refusal(String bean) {
    return new IllegalStateException(
        "@WithRediscover is only on a method or nested class, so the Redis client '"
            + bean
            + "' would use the application's real server. Put @WithRediscover on the class "
            + testClass.getName());
  }
}
