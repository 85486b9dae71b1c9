package dev.rediscover.embedded;

import dev.rediscover.config.Config;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor.Version;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;

/// Checks the application's class path before a node starts, so that a missing library causes a
/// message that says what to add instead of a `LinkageError`.
///
/// Thread: any.
@NullMarked
final class Libraries {
  /// @param artifact its Maven coordinates
  /// @param className one of its classes
  private record Library(String artifact, String className) {}

  private static final String RATIS_VERSION = "3.3.0";

  private static final List<Library> RAFT =
      List.of(
          new Library(
              "org.apache.ratis:ratis-server:" + RATIS_VERSION,
              "org.apache.ratis.server.impl.ServerImplUtils"),
          new Library(
              "org.apache.ratis:ratis-grpc:" + RATIS_VERSION, "org.apache.ratis.grpc.GrpcFactory"),
          new Library(
              "org.apache.ratis:ratis-metrics-default:" + RATIS_VERSION,
              "org.apache.ratis.metrics.impl.MetricRegistriesImpl"));

  private static final List<Library> ADMIN_PORT =
      List.of(
          new Library(
              "io.micrometer:micrometer-registry-prometheus",
              "io.micrometer.prometheusmetrics.PrometheusMeterRegistry"),
          new Library("com.google.code.gson:gson", "com.google.gson.Gson"));

  private Libraries() {}

  /// Requires the optional libraries that these settings need.
  static void requireFor(Config config) {
    if (!config.raft.raftMembers.get().isEmpty()) {
      require("A Raft group", RAFT);
      requireRatisVersion(Libraries.class.getClassLoader());
      RatisSystemProperty.loadTransport();
    }
    if (config.network.adminPort.get() != 0) {
      require("admin-port", ADMIN_PORT);
    }
  }

  /// An older Ratis would fail much later, on a missing method. A repackaged one may not state its
  /// version, and is accepted.
  static void requireRatisVersion(ClassLoader loader) {
    for (String artifact : List.of("ratis-server", "ratis-grpc", "ratis-common")) {
      var pom = new Properties();
      String name = "META-INF/maven/org.apache.ratis/" + artifact + "/pom.properties";
      try (InputStream in = loader.getResourceAsStream(name)) {
        if (in != null) {
          pom.load(in);
        }
      } catch (IOException e) {
        throw new UncheckedIOException("Cannot read " + name, e);
      }
      String found = pom.getProperty("version", RATIS_VERSION).replaceFirst("-.*", "");
      if (Version.parse(found).compareTo(Version.parse(RATIS_VERSION)) < 0) {
        String needed = "org.apache.ratis:" + artifact + ":" + RATIS_VERSION;
        throw new IllegalStateException(
            "A Raft group needs " + needed + ", but the class path has version " + found);
      }
    }
  }

  private static void require(String feature, List<Library> libraries) {
    List<String> missing =
        libraries.stream().filter(Libraries::isMissing).map(Library::artifact).toList();
    if (!missing.isEmpty()) {
      throw new IllegalStateException(
          feature + " needs these dependencies on the class path: " + String.join(", ", missing));
    }
  }

  private static boolean isMissing(Library library) {
    String file = "/" + library.className().replace('.', '/') + ".class";
    return Libraries.class.getResource(file) == null;
  }
}
