package dev.rediscover.embedded.junit;

import static dev.rediscover.embedded.junit.SpringReflection.field;
import static dev.rediscover.embedded.junit.SpringReflection.isInstance;
import static dev.rediscover.embedded.junit.SpringReflection.property;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.BeanPostProcessor;

/// Gives the application's own Lettuce and Jedis connection factories the embedded server's
/// topology, if the overridden properties make them expect Sentinel or a cluster that is not there.
///
/// Thread: any.
@NullMarked
record SpringFactories(SpringConnectionDetails details) implements BeanPostProcessor {
  private static final String PACKAGE = "org.springframework.data.redis.connection.";

  static final String JEDIS = PACKAGE + "jedis.JedisConnectionFactory";

  private static final String LETTUCE = PACKAGE + "lettuce.LettuceConnectionFactory";
  private static final String STANDALONE = PACKAGE + "RedisStandaloneConfiguration";
  private static final String CLUSTER = PACKAGE + "RedisClusterConfiguration";
  private static final String SENTINEL = PACKAGE + "RedisSentinelConfiguration";

  static boolean isFactory(Object bean) {
    return isInstance(bean, LETTUCE) || isInstance(bean, JEDIS);
  }

  /// The ports of all servers that a factory is configured with.
  static List<String> ports(Object factory) {
    return portsIn(configurationOf(factory)).toList();
  }

  private static Object configurationOf(Object factory) {
    return Objects.requireNonNullElse(field(factory, "configuration"), factory);
  }

  private static Stream<String> portsIn(Object configuration) {
    for (String name : List.of("clusterNodes", "sentinels", "nodes")) {
      if (property(configuration, name) instanceof Collection<?> nodes) {
        return nodes.stream().flatMap(SpringFactories::portsIn);
      }
    }
    return Stream.ofNullable(property(configuration, "port")).map(String::valueOf);
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (isFactory(bean)
        && expectsOtherTopology(bean)
        && ports(bean).stream().allMatch(details::hasPort)) {
      try {
        Object configuration = newConfiguration(bean.getClass().getClassLoader());
        var fields = new DirectFieldAccessor(bean);
        fields.setPropertyValue("configuration", configuration);
        if (!details.isCluster()) {
          fields.setPropertyValue("standaloneConfig", configuration);
        }
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("Cannot connect '" + name + "' to " + details.redis(), e);
      }
    }
    return bean;
  }

  private boolean expectsOtherTopology(Object factory) {
    Object configuration = configurationOf(factory);
    return isInstance(configuration, SENTINEL)
        || (isInstance(configuration, CLUSTER) && !details.acceptsClusterClients());
  }

  private Object newConfiguration(ClassLoader loader) throws ReflectiveOperationException {
    Class<?> type = Class.forName(details.isCluster() ? CLUSTER : STANDALONE, true, loader);
    Object configuration;
    if (details.isCluster()) {
      configuration = type.getConstructor(Collection.class).newInstance(details.addresses());
    } else {
      configuration =
          type.getConstructor(String.class, int.class)
              .newInstance(details.redis().host(), details.redis().port());
      type.getMethod("setDatabase", int.class).invoke(configuration, details.database());
    }
    type.getMethod("setPassword", String.class)
        .invoke(configuration, details.password().orElse(""));
    return configuration;
  }
}
