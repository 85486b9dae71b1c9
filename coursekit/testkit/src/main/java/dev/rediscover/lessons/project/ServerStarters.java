package dev.rediscover.lessons.project;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The starters of the project in other languages than Java.
@NullMarked
public final class ServerStarters {
  private static final String FOLDER = "coursekit/lessons/src/main/starters";

  private ServerStarters() {}

  /// The languages that have a starter, in alphabetical order.
  public static List<String> languages(Path root) {
    File[] folders = root.resolve(FOLDER).toFile().listFiles(File::isDirectory);
    return folders == null ? List.of() : Stream.of(folders).map(File::getName).sorted().toList();
  }

  /// The folder of a language's starter, which may not exist.
  public static Path folder(Path root, String language) {
    return root.resolve(FOLDER).resolve(language);
  }

  /// Copies a starter into a folder, and returns the files that it created.
  ///
  /// It replaces no file. A folder that has a `course.conf` is left as it is, because the learner
  /// may have renamed or deleted the starter's files.
  public static List<Path> create(Path root, String language, Path directory) throws IOException {
    if (Files.exists(directory.resolve(ServerConfig.FILE))) {
      return List.of();
    }
    Path starter = folder(root, language);
    var created = new ArrayList<Path>();
    for (Path file : ServerFiles.sources(starter)) {
      Path copy = directory.resolve(starter.relativize(file));
      if (!Files.exists(copy, LinkOption.NOFOLLOW_LINKS)) {
        Files.createDirectories(copy.getParent());
        created.add(Files.copy(file, copy));
      }
    }
    return List.copyOf(created);
  }
}
