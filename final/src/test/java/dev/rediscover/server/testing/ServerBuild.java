package dev.rediscover.server.testing;

import dev.rediscover.server.Main;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The build of the server that a fault test runs: a class path, and the JVM options for it.
///
/// @param classPath a `rediscover.jar`, or any class path that contains the server
public record ServerBuild(String classPath, List<String> jvmOptions) {
  /// Fault tests restart servers all the time, so startup cost matters more than peak speed.
  private static final List<String> QUICK_START =
      List.of(
          "-XX:TieredStopAtLevel=1",
          "-XX:+UseSerialGC",
          // As in final/jvm-flags, or a JVM with those flags would reject the tests' AOT cache.
          "-XX:+UseCompactObjectHeaders",
          "-XX:-UsePerfData",
          "-Xmx384m",
          "-Dio.netty.transport.noNative=" + Boolean.getBoolean("io.netty.transport.noNative"),
          // An AOT cache must work on another CPU. See final/jvm-flags.
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-AOTAdapterCaching",
          "--enable-native-access=ALL-UNNAMED");

  public static ServerBuild of(String classPath) {
    return new ServerBuild(classPath, QUICK_START);
  }

  /// The build that this test runs with.
  public static ServerBuild current() {
    return of(System.getProperty("java.class.path"));
  }

  /// The same with a shared AOT cache, if one is ready. Tests start their child JVMs from this.
  public static ServerBuild cached() {
    return StartupCache.currentBuild();
  }

  /// Adds a JVM option, which overrides an earlier one of the same name.
  public ServerBuild with(String jvmOption) {
    return new ServerBuild(
        classPath, Stream.concat(jvmOptions.stream(), Stream.of(jvmOption)).toList());
  }

  /// The command line that starts the server, without the server's own flags.
  public List<String> command() {
    return command(Main.class);
  }

  /// The command line that starts another main class. The caller may append arguments to it.
  public List<String> command(Class<?> main) {
    List<String> command = new ArrayList<>();
    command.add(ProcessHandle.current().info().command().orElse("java"));
    command.addAll(jvmOptions);
    command.addAll(List.of("-cp", classPath, main.getName()));
    return command;
  }

  /// The same build with its class directories copied into one jar. An AOT cache accepts only jars,
  /// and a copy is not affected if the sources are compiled again during a long run.
  public ServerBuild packedInto(Path jar) throws IOException {
    var options = Map.of("create", "true", "noCompression", "true");
    try (FileSystem packed = FileSystems.newFileSystem(jar, options)) {
      for (Path directory : entries().filter(Files::isDirectory).toList()) {
        FileTrees.copy(directory, packed.getPath("/"));
      }
    }
    return packedIn(jar);
  }

  /// The build that [#packedInto] returned for this jar.
  ServerBuild packedIn(Path jar) {
    Stream<Path> jars = Stream.concat(Stream.of(jar), entries().filter(Files::isRegularFile));
    return new ServerBuild(
        String.join(File.pathSeparator, jars.map(Path::toString).toList()), jvmOptions);
  }

  private Stream<Path> entries() {
    return Stream.of(classPath.split(File.pathSeparator, -1)).map(Path::of);
  }
}
