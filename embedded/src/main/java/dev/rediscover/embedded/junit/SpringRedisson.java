package dev.rediscover.embedded.junit;

import static dev.rediscover.embedded.junit.SpringReflection.call;
import static dev.rediscover.embedded.junit.SpringReflection.field;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/// Points the client of Redisson's starter at the embedded server. The starter prefers its own YAML
/// configuration, and any `cluster` or `sentinel` property, to Boot's connection details.
///
/// Thread: any.
@NullMarked
record SpringRedisson(SpringConnectionDetails details) implements InvocationHandler {
  static final String CUSTOMIZER =
      "org.redisson.spring.starter.RedissonAutoConfigurationCustomizer";

  private static final String CLUSTER = "clusterServersConfig";
  private static final String SENTINEL = "sentinelServersConfig";

  /// The fields of Redisson's `Config`, of which one is set.
  private static final List<String> TOPOLOGIES =
      List.of(
          "singleServerConfig",
          CLUSTER,
          SENTINEL,
          "masterSlaveServersConfig",
          "replicatedServersConfig");

  private static final Set<String> CREDENTIALS =
      Set.of("username", "password", "credentialsResolver");

  /// The host and the port of a URL.
  private static final Pattern URL = Pattern.compile("([^/@]*):(\\d+)[^@:]*$");

  /// The URLs of all servers in a `Config`.
  static List<String> urls(Object config) {
    return topologies(config)
        .flatMap(servers ->
            Stream.of(
                    "address",
                    "nodeAddresses",
                    "sentinelAddresses",
                    "masterAddress",
                    "slaveAddresses")
                .flatMap(name -> Stream.ofNullable(field(servers, name))))
        .flatMap(value -> value instanceof Collection<?> all ? all.stream() : Stream.of(value))
        .map(String::valueOf)
        .toList();
  }

  /// Returns "" for a URL without a port.
  static String portOf(String url) {
    return URL.matcher(url).results().map(it -> it.group(2)).findFirst().orElse("");
  }

  static boolean isEmbedded(String url, SpringConnectionDetails details) {
    Matcher parts = URL.matcher(url);
    return parts.find()
        && List.of("localhost", details.redis().host()).contains(parts.group(1))
        && details.hasPort(parts.group(2));
  }

  private static Stream<Object> topologies(Object config) {
    return TOPOLOGIES.stream().flatMap(name -> Stream.ofNullable(field(config, name)));
  }

  /// Implements the customizer's only method.
  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) {
    Object config = Objects.requireNonNull(arguments)[0];
    if (!reachesServer(config)) {
      replaceServers(config);
    }
    return null;
  }

  private boolean reachesServer(Object config) {
    List<String> urls = urls(config);
    return !urls.isEmpty()
        && urls.stream().allMatch(url -> isEmbedded(url, details))
        && field(config, SENTINEL) == null
        && (field(config, CLUSTER) == null || details.acceptsClusterClients());
  }

  /// Keeps the settings that are independent of the topology, such as the codec and the timeouts.
  private void replaceServers(Object config) {
    List<Object> replaced = topologies(config).toList();
    var fields = new DirectFieldAccessor(config);
    TOPOLOGIES.forEach(name -> fields.setPropertyValue(name, null));
    Object servers =
        Objects.requireNonNull(
            call(config, details.isCluster() ? "useClusterServers" : "useSingleServer"));
    replaced.forEach(old -> copySettings(old, servers));

    // Redisson 4 has the credentials in the Config, and Redisson 3 with the servers.
    Object defaults = BeanUtils.instantiateClass(config.getClass());
    CREDENTIALS.stream()
        .filter(fields::isWritableProperty)
        .forEach(name -> fields.setPropertyValue(name, field(defaults, name)));
    var serverFields = new DirectFieldAccessor(servers);
    (fields.isWritableProperty("password") ? fields : serverFields)
        .setPropertyValue("password", details.password().orElse(null));

    List<String> urls = details.addresses().stream().map("redis://"::concat).toList();
    if (details.isCluster()) {
      serverFields.setPropertyValue("nodeAddresses", urls);
    } else {
      serverFields.setPropertyValue("address", urls.getFirst());
    }
  }

  private void copySettings(Object from, Object to) {
    var target = new DirectFieldAccessor(to);
    ReflectionUtils.doWithFields(
        ClassUtils.resolveClassName(
            "org.redisson.config.BaseConfig", to.getClass().getClassLoader()),
        it -> target.setPropertyValue(it.getName(), field(from, it.getName())),
        ReflectionUtils.COPYABLE_FIELDS.and(it -> !CREDENTIALS.contains(it.getName())));
    if (!details.isCluster()) {
      target.setPropertyValue(
          "database", Objects.requireNonNullElse(field(from, "database"), details.database()));
    }
  }
}
