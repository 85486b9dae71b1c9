package dev.rediscover.embedded.junit;

import static java.util.stream.Collectors.toUnmodifiableMap;

import dev.rediscover.embedded.Rediscover;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/// Overrides every property of Spring Boot that can name a Redis server, for the clients that the
/// application creates itself. Boot, too, takes TLS from the properties.
///
/// Thread: any.
@NullMarked
final class SpringProperties implements InstantiationAwareBeanPostProcessor {
  static final String PREFIX = "spring.data.redis.";

  /// Boot 3 and 4 ignore this prefix, but Spring Data Redis and many applications still read it.
  private static final String BOOT_2_PREFIX = "spring.redis.";

  /// A port on its own, in a list of `host:port`, or in a URL.
  private static final Pattern PORT = Pattern.compile("(?:^|:)(\\d+)\\s*(?:[,/?]|$)");

  private final ConfigurableEnvironment environment;
  private final SpringConnectionDetails details;
  private final Map<String, Object> overrides = new HashMap<>();

  /// The ports in the application's own values, each with its property.
  private final Map<String, String> replacedPorts = new HashMap<>();

  SpringProperties(ConfigurableEnvironment environment, SpringConnectionDetails details) {
    this.environment = environment;
    this.details = details;
  }

  /// The property that had this port before it was overridden.
  synchronized Optional<String> propertyWithPort(String port) {
    return Optional.ofNullable(replacedPorts.get(port));
  }

  boolean hasText(String name) {
    return !valueOf(name).isBlank();
  }

  /// An earlier bean, such as a `DynamicPropertyRegistrar`, may have added properties.
  @Override
  public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
    override();
    return null;
  }

  synchronized void override() {
    int known = overrides.size();
    overrideUnder(PREFIX);
    overrideUnder(BOOT_2_PREFIX);
    replaceIfDefined(BOOT_2_PREFIX + "ssl", false);
    var sources = environment.getPropertySources();
    if (overrides.size() > known || !(sources.iterator().next() instanceof RelaxedSource)) {
      sources.addFirst(new RelaxedSource(overrides));
    }
  }

  private void overrideUnder(String prefix) {
    Rediscover redis = details.redis();
    overrides.put(prefix + "host", redis.host());
    replaceAddress(prefix + "port", redis.port());
    replaceAddress(prefix + "url", redis.uri() + "/" + details.database());
    overrides.put(prefix + "ssl.enabled", false);
    details.password().ifPresent(password -> overrides.put(prefix + "password", password));
    replaceIfDefined(prefix + "username", "");
    replaceIfDefined(prefix + "password", "");
    if (details.isCluster()) {
      replaceAddress(prefix + "cluster.nodes", String.join(",", details.addresses()));
    }
    for (String topology : List.of("cluster", "sentinel", "masterreplica")) {
      replaceNodes(prefix + topology + ".nodes");
    }
  }

  /// An undefined or empty list stays so, because the application may choose its client by it.
  private void replaceNodes(String name) {
    List<String> nodes = details.addresses();
    if (!overrides.containsKey(name) && environment.containsProperty(name)) {
      replaceAddress(name, hasText(name) ? String.join(",", nodes) : "");
    }
    for (int i = 0; environment.containsProperty(name + "[" + i + "]"); i++) {
      replaceAddress(name + "[" + i + "]", nodes.get(i % nodes.size()));
    }
  }

  private void replaceAddress(String name, Object value) {
    if (overrides.putIfAbsent(name, value) == null) {
      PORT.matcher(valueOf(name))
          .results()
          .forEach(port -> replacedPorts.putIfAbsent(port.group(1), name));
    }
  }

  private void replaceIfDefined(String name, Object value) {
    if (!overrides.containsKey(name) && environment.containsProperty(name)) {
      overrides.put(name, value);
    }
  }

  /// Unlike `getProperty`, this accepts a placeholder that only production can resolve.
  private String valueOf(String name) {
    return environment.resolvePlaceholders("${" + name + ":}");
  }

  /// Also answers to other spellings of a name, as in `@Value("${SPRING_DATA_REDIS_HOST}")`.
  private static final class RelaxedSource extends MapPropertySource {
    private static final Pattern SEPARATORS = Pattern.compile("[-._\\[\\]]");

    private final Map<String, Object> byLetters;

    RelaxedSource(Map<String, Object> values) {
      super("rediscover", Map.copyOf(values));
      byLetters =
          values.keySet().stream().collect(toUnmodifiableMap(RelaxedSource::letters, values::get));
    }

    @Override
    public @Nullable Object getProperty(String name) {
      return byLetters.get(letters(name));
    }

    @Override
    public boolean containsProperty(String name) {
      return getProperty(name) != null;
    }

    private static String letters(String name) {
      return SEPARATORS.matcher(name).replaceAll("").toLowerCase(Locale.ROOT);
    }
  }
}
