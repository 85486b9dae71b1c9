package dev.rediscover.project.proof;

import module java.base;

import dev.rediscover.lessons.course.ModuleSources;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.tools.source.MemoryCompiler;
import dev.rediscover.tools.worker.JavaCommand;
import dev.rediscover.tools.workspace.DeskError;
import dev.rediscover.tools.workspace.Place;
import org.jspecify.annotations.NullMarked;

/// The candidate's copy of the server in a debugging round.
record DebugFolder(Path path) {
  /// Writes the sources as a Maven project whose files all have the same modification time.
  void create(SourceTree server) throws IOException {
    server.files().forEach((name, text) -> FileBytes.write(source(server.pathOf(name)), text));
    String pom = Place.read(SourceTree.module().resolve("proof/debugging-pom.txt"));
    FileBytes.write(path.resolve("pom.xml"), pom.replace("FOLDER", "" + path.getFileName()));
    // Maven would otherwise find the course's .mvn folder, and apply its options.
    Files.createDirectories(path.resolve(".mvn"));
    FileTime now = FileTime.from(Instant.now());
    try (Stream<Path> files = Files.walk(path)) {
      for (Path file : files.toList()) {
        Files.setLastModifiedTime(file, now);
      }
    }
  }

  Path source(String name) {
    return path.resolve("src/main/java").resolve(name);
  }

  /// Returns a temporary directory, so a check does not replace the classes of a running server.
  Path compile() throws IOException {
    var sources = new TreeMap<String, String>();
    ModuleSources.of(path).files().forEach((name, file) -> sources.put(name, Place.read(file)));
    if (sources.isEmpty()) {
      throw new DeskError("There are no sources in " + path + ".");
    }
    var annotations = List.of(JavaCommand.locationOf(NullMarked.class).toFile());
    MemoryCompiler.Compiled compiled = new MemoryCompiler().compile(sources, annotations);
    if (!compiled.error().isEmpty()) {
      throw new DeskError("Your copy does not compile:\n" + compiled.error());
    }
    Path classes = Files.createTempDirectory("rediscover-debug-");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> TemporaryFiles.delete(classes)));
    MemoryCompiler.write(compiled.classes(), classes);
    return classes;
  }

  void serve(List<String> flags) throws IOException, ReflectiveOperationException {
    // Of two values for a flag, the server takes the last.
    Object args =
        Stream.concat(Stream.of("--dir", "" + path), flags.stream()).toArray(String[]::new);
    try (var loader = new URLClassLoader(JavaCommand.urls(List.of(compile())), null)) {
      Class<?> main = loader.loadClass("dev.rediscover.project.Main");
      main.getMethod("main", String[].class).invoke(null, args);
    }
  }
}
