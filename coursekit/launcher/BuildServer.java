import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Builds the server for `./serve` and `serve.cmd`, unless it is current: `java
/// coursekit/launcher/BuildServer.java ROOT [benchmark]`. `REDISCOVER_BUILD` holds further options
/// for Maven.
@SuppressWarnings("DefaultPackage") // It is run as a source file.
public final class BuildServer {
  private static final String SERVER = "final";

  /// The modules that the server depends on, besides the weeks.
  private static final List<String> LIBRARIES = List.of("coursekit/raft", "plugin-api");

  private final String options = System.getenv().getOrDefault("REDISCOVER_BUILD", "").strip();
  private final Path root;
  private final String product;
  private final Path jar;
  private final Path config;

  /// Holds the options of the last build, and has the time at which that build began.
  private final Path stamp;

  /// @param product the module to build
  /// @param name the name of its jar
  private BuildServer(Path root, String product, String name) {
    this.root = root;
    this.product = product;
    jar = root.resolve(product + "/target/" + name + ".jar");
    config = root.resolve(".mvn/maven.config");
    stamp = jar.resolveSibling(name + ".built");
  }

  public static void main(String[] arguments) throws InterruptedException {
    try {
      Path root = Path.of(arguments[0]).toRealPath();
      boolean isBuilt =
          new BuildServer(root, SERVER, "rediscover").buildIfOld()
              && (arguments.length == 1
                  || new BuildServer(root, arguments[1], arguments[1]).buildIfOld());
      System.exit(isBuilt ? 0 : 1);
    } catch (IOException failed) {
      System.err.println("Cannot build the server: " + failed);
      System.exit(1);
    }
  }

  private boolean isServer() {
    return product.equals(SERVER);
  }

  private String title() {
    return isServer() ? "the server" : "the " + product;
  }

  private boolean buildIfOld() throws IOException, InterruptedException {
    if (Files.exists(root.resolve("coursekit/handout.properties"))
        && !Files.exists(root.resolve("final/pom.xml"))) {
      System.err.println("The finished server contains solutions, so it arrives with week 8.");
      return false;
    }
    if (!isOld()) {
      return true;
    }
    Path lock = Files.createDirectories(jar.getParent()).resolve("rediscover.building");
    try (var channel =
        FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (channel.tryLock() == null) {
        System.err.println("Another process is building " + title() + ". Waiting for it ...");
        channel.lock();
      }
      return !isOld() || build();
    }
  }

  /// `build_is_old` in build-server.sh makes the same check without the cost of a JVM.
  private boolean isOld() throws IOException {
    if (!Stream.of(jar, stamp).allMatch(Files::exists)
        || !Files.readString(stamp).strip().equals(options)) {
      return true;
    }
    FileTime built = Files.getLastModifiedTime(stamp);
    List<Path> inputs = new ArrayList<>(List.of(root.resolve("pom.xml"), config));
    for (Path module : modules(usesOwnWeeks() ? "" : "solutions")) {
      inputs.add(module.resolve("pom.xml"));
      for (String tree : List.of("src/main", "src/given")) {
        if (Files.isDirectory(module.resolve(tree))) {
          // Folders count too, because deleting a source makes its folder newer.
          try (Stream<Path> sources = Files.walk(module.resolve(tree))) {
            sources.forEach(inputs::add);
          }
        }
      }
    }
    return inputs.stream().anyMatch(input -> isNewer(input, built));
  }

  /// Whether a week of the learner's is selected. The options override Maven's configuration.
  private boolean usesOwnWeeks() throws IOException {
    String defaults = Files.exists(config) ? new String(Files.readAllBytes(config), UTF_8) : "";
    return options.contains("mine")
        || Pattern.compile("(-D\\w+=)mine")
            .matcher(defaults.replaceAll("#.*", ""))
            .results()
            .anyMatch(layer -> !options.contains(layer.group(1)));
  }

  private boolean build() throws IOException, InterruptedException {
    System.err.println(
        Files.exists(jar) || !isServer()
            ? "Building " + title() + " ..."
            : "Building the server. The first build also downloads its libraries ...");
    Path begun = Files.writeString(stamp.resolveSibling("rediscover.built.begun"), options + "\n");
    FileTime start = Files.getLastModifiedTime(begun);
    FutureDates.reset(root, start.toMillis());
    if (runMaven(start) != 0) {
      System.err.println(
          "The build failed. To check your setup: ." + File.separator + "course doctor");
      return false;
    }
    if (isServer() && !completeOwnWeeks()) {
      return false;
    }
    Files.move(begun, stamp, StandardCopyOption.REPLACE_EXISTING);
    return true;
  }

  /// Runs `BuiltWeeks` of the course's tools if the server is built on a week of the learner's.
  private boolean completeOwnWeeks() throws IOException, InterruptedException {
    try (var file = new JarFile(jar.toFile())) {
      if (!file.getManifest().getMainAttributes().getValue("Class-Path").contains("lib/mine-")) {
        return true;
      }
    }
    var course =
        File.separatorChar == '\\'
            ? new ProcessBuilder(root.resolve("course.cmd").toString(), "--complete-server")
            : new ProcessBuilder("/bin/sh", root.resolve("course").toString(), "--complete-server");
    return course.inheritIO().start().waitFor() == 0;
  }

  private int runMaven(FileTime begun) throws IOException, InterruptedException {
    String program = File.separatorChar == '\\' ? "mvn.cmd" : "mvn";
    String command =
        program + " -Dmaven.test.skip=true " + options + " package -pl " + product + " -Pno-tests";
    var maven = new FutureTask<>(() -> QuietMaven.run(root, List.of(command.split("\\s+", -1))));
    reportModules(Thread.ofPlatform().start(maven), begun);
    try {
      return maven.get();
    } catch (ExecutionException failed) {
      throw new IOException(failed.getCause());
    }
  }

  /// Names each module as its jar appears, until Maven exits. Maven's own progress messages differ
  /// between versions.
  private void reportModules(Thread maven, FileTime begun) throws InterruptedException {
    List<Path> pending =
        Stream.of(children(root.resolve("coursekit")), weeks(""), modules("solutions"))
            .flatMap(List::stream)
            .distinct()
            .toList();
    for (boolean ended = false; !ended; ) {
      ended = maven.join(Duration.ofSeconds(1));
      exitIfOrphaned();
      List<Path> remaining = new ArrayList<>();
      for (Path module : pending) {
        if (children(module.resolve("target")).stream()
            .anyMatch(file -> file.toString().endsWith(".jar") && isNewer(file, begun))) {
          System.err.println("  built " + root.relativize(module));
        } else {
          remaining.add(module);
        }
      }
      pending = remaining;
    }
  }

  /// A launcher that was killed cannot stop this process, so it passes its process ID. That of Git
  /// Bash is not the one that Windows knows.
  private static void exitIfOrphaned() {
    Long launcher = Long.getLong("rediscover.parent");
    if (launcher != null
        && File.separatorChar == '/'
        && !ProcessHandle.current()
            .parent()
            .map(ProcessHandle::pid)
            .equals(Optional.of(launcher))) {
      System.exit(1);
    }
  }

  /// The modules that make up the product, with the weeks of the given folder.
  private List<Path> modules(String folder) {
    List<Path> modules = new ArrayList<>();
    if (isServer()) {
      modules.addAll(weeks(folder));
      LIBRARIES.forEach(library -> modules.add(root.resolve(library)));
    }
    modules.add(root.resolve(product));
    return modules;
  }

  private List<Path> weeks(String folder) {
    return children(root.resolve(folder)).stream()
        .filter(child -> child.getFileName().toString().startsWith("week"))
        .toList();
  }

  private static List<Path> children(Path folder) {
    File[] files = folder.toFile().listFiles();
    return files == null ? List.of() : Stream.of(files).map(File::toPath).sorted().toList();
  }

  private static boolean isNewer(Path file, FileTime time) {
    try {
      return Files.getLastModifiedTime(file).compareTo(time) > 0;
    } catch (IOException absent) {
      return false;
    }
  }
}
