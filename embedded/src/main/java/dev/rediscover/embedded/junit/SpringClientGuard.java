package dev.rediscover.embedded.junit;

import static dev.rediscover.embedded.junit.SpringReflection.call;
import static dev.rediscover.embedded.junit.SpringReflection.field;
import static dev.rediscover.embedded.junit.SpringReflection.isInstance;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.config.BeanPostProcessor;

/// Fails the context if a connection factory or a Redisson client bypasses the embedded server for
/// the real one, before another bean can use it. It accepts ports that no property has named,
/// because a test may run a second server.
///
/// Thread: any.
@NullMarked
record SpringClientGuard(SpringConnectionDetails details, SpringProperties properties)
    implements BeanPostProcessor {
  private static final String DEFAULT_PORT = "6379";

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (SpringFactories.isFactory(bean)) {
      for (String port : SpringFactories.ports(bean)) {
        if (!details.hasPort(port)) {
          check("connection factory '" + name + "'", port, Optional.empty());
        }
      }
    } else if (isInstance(bean, "org.redisson.Redisson")) {
      checkRedisson(
          bean, name, List.of("spring.redis.redisson.config", "spring.redis.redisson.file"));
    } else if (isInstance(bean, "org.redisson.jcache.JCacheManager")) {
      Optional.ofNullable(field(bean, "redisson"))
          .ifPresent(client -> checkRedisson(client, name, List.of("spring.cache.jcache.config")));
    }
    return bean;
  }

  /// @param yamlProperties the properties that can hold or locate this client's configuration
  private void checkRedisson(Object client, String name, List<String> yamlProperties) {
    Optional<String> yaml = yamlProperties.stream().filter(properties::hasText).findFirst();
    try {
      for (String url : SpringRedisson.urls(Objects.requireNonNull(call(client, "getConfig")))) {
        if (!SpringRedisson.isEmbedded(url, details)) {
          check("Redisson client '" + name + "'", SpringRedisson.portOf(url), yaml);
        }
      }
    } catch (IllegalStateException refusal) {
      // The client has already connected, and Spring does not destroy a bean that failed.
      call(client, "shutdown");
      throw refusal;
    }
  }

  private void check(String client, String port, Optional<String> yamlProperty) {
    Optional<String> property = yamlProperty.or(() -> properties.propertyWithPort(port));
    if (property.isPresent() || port.equals(DEFAULT_PORT)) {
      throw new IllegalStateException(
          "The "
              + client
              + " would use port "
              + port
              + property.map(it -> ", as in " + it + ",").orElse("")
              + " instead of the server of @WithRediscover on port "
              + details.redis().port()
              + ". Build it from Boot's connection details or the spring.data.redis"
              + " properties, or replace it in the test");
    }
  }
}
