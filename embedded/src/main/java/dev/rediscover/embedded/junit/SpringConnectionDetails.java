package dev.rediscover.embedded.junit;

import dev.rediscover.embedded.Rediscover;
import dev.rediscover.embedded.RediscoverNode;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;

/// Spring Boot's connection details for a server. Boot 3 and Boot 4 have the same interface under
/// different names, so a proxy implements whichever is present.
///
/// Thread: any.
@NullMarked
record SpringConnectionDetails(Rediscover redis, WithRediscover options, int database)
    implements InvocationHandler {
  private static final List<String> INTERFACES =
      List.of(
          "org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails",
          "org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails");
  private static final Pattern CLUSTER_ENABLED = Pattern.compile("(?i)^\\s*cluster-enabled\\W+yes");

  void registerIn(DefaultListableBeanFactory beans) {
    INTERFACES.forEach(name -> SpringReflection.register(beans, name, this));
  }

  boolean isCluster() {
    return options.cluster() != 0;
  }

  /// Whether the nodes answer CLUSTER SLOTS, as a Raft group does too.
  boolean acceptsClusterClients() {
    return isCluster()
        || options.raft() != 0
        || Stream.of(options.settings()).anyMatch(CLUSTER_ENABLED.asPredicate());
  }

  /// The `host:port` of each node.
  List<String> addresses() {
    return redis.nodes().stream().map(node -> node.host() + ":" + node.port()).toList();
  }

  boolean hasPort(String port) {
    return addresses().contains(redis.host() + ":" + port);
  }

  Optional<String> password() {
    return Optional.ofNullable(redis.uri().getUserInfo()).map(info -> info.substring(1));
  }

  private Object proxy(Class<?> type) {
    return SpringReflection.proxy(type, this);
  }

  /// Implements the details and their nested interfaces `Standalone` and `Cluster`.
  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    return switch (method.getName()) {
      case "getPassword" -> password().orElse(null);
      case "getStandalone" -> proxy(method.getReturnType());
      case "getCluster" -> isCluster() ? proxy(method.getReturnType()) : null;
      case "getHost" -> redis.host();
      case "getPort" -> redis.port();
      case "getDatabase" -> database;
      case "getNodes" -> nodes(method.getDeclaringClass().getEnclosingClass());
      default -> InvocationHandler.invokeDefault(proxy, method, arguments);
    };
  }

  private List<Object> nodes(Class<?> details) throws ReflectiveOperationException {
    var constructor =
        Class.forName(details.getName() + "$Node", true, details.getClassLoader())
            .getConstructor(String.class, int.class);
    List<Object> nodes = new ArrayList<>();
    for (RediscoverNode node : redis.nodes()) {
      nodes.add(constructor.newInstance(node.host(), node.port()));
    }
    return nodes;
  }
}
