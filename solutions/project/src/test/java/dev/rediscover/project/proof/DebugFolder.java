package dev.rediscover.project.proof;

import dev.rediscover.lessons.FileBytes;
import dev.rediscover.lessons.ModuleSources;
import dev.rediscover.lessons.SourcePaths;
import dev.rediscover.lessons.source.MemoryCompiler;
import dev.rediscover.lessons.worker.JavaCommand;
import dev.rediscover.lessons.workspace.DeskError;
import dev.rediscover.lessons.workspace.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The candidate's copy of the server in a debugging round.
record DebugFolder(Path path) {
  /// The server of this week is complete except for Raft, so it needs no library at run time.
  static final int WEEK = 6;

  /// Writes the sources as a Maven project whose files all have the same modification time.
  void create(SourceTree server) throws IOException {
    server.files().forEach((name, text) -> FileBytes.write(source(server.pathOf(name)), text));
    String pom = Place.read(SourceTree.module().resolve("proof/debugging-pom.txt"));
    FileBytes.write(path.resolve("pom.xml"), pom.replace("NUMBER", "" + path.getFileName()));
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
    return path.resolve(SourcePaths.MAIN).resolve(name);
  }

  /// Compiles the sources as they are now into the directory `classes`.
  void compile(Path classes) throws IOException {
    var sources = new TreeMap<String, String>();
    new ModuleSources(List.of(source("")))
        .files()
        .forEach((name, file) -> sources.put(name, Place.read(file)));
    if (sources.isEmpty()) {
      throw new DeskError("There are no sources in " + source("") + ".");
    }
    var annotations = List.of(JavaCommand.locationOf(NullMarked.class).toFile());
    MemoryCompiler.Compiled compiled = new MemoryCompiler().compile(sources, annotations);
    if (!compiled.error().isEmpty()) {
      throw new DeskError("Your copy does not compile:\n" + compiled.error());
    }
    MemoryCompiler.write(compiled.classes(), classes);
  }
}
