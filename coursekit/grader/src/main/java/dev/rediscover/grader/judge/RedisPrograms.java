package dev.rediscover.grader.judge;

import dev.rediscover.grader.course.RealPaths;
import dev.rediscover.lessons.io.Unchecked;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds the installed programs that would do a submission's work: Redis, Valkey and Rediscover.
@NullMarked
final class RedisPrograms {
  /// The group of the test process, which alone may run them. Debian reserves this ID.
  static final int GROUP = 65533;

  private static final String PROGRAM =
      "(redis|valkey|keydb)\\d*-(server|cli|benchmark|sentinel|check-rdb|check-aof)";

  private static final Pattern MENTION = Pattern.compile(PROGRAM);
  private static final Pattern FILE =
      Pattern.compile(PROGRAM + "[-.\\d]*|rediscover(-[\\d.]+)?\\.jar");

  /// The search reads every folder of the toolchains, so it runs once, and only for the project.
  private static final class Shown {
    static final Set<Path> PROGRAMS = Unchecked.get(() -> search(Stream.of()));
  }

  private RedisPrograms() {}

  /// Whether a message names one of the programs.
  static boolean isNamedIn(String message) {
    return MENTION.matcher(message).find();
  }

  /// The real paths of those among the [Toolchains], including copies under other names.
  static Set<Path> installed() {
    return Shown.PROGRAMS;
  }

  /// The programs that tests run and their libraries, by their paths inside an installation.
  static Map<String, Path> peers() {
    var peers = new TreeMap<String, Path>();
    for (String name : List.of("redis-server", "redis-cli", "redis-benchmark")) {
      onPath(name).ifPresent(program -> peers.put("bin/" + name, program));
    }
    // A build such as conda's finds its libraries relative to the program.
    onPath("redis-server")
        .map(program -> program.resolveSibling("../lib").normalize())
        .filter(Files::isDirectory)
        .filter(libraries -> !Toolchains.system().contains(libraries))
        .ifPresent(libraries -> peers.put("lib", libraries));
    return peers;
  }

  private static Optional<Path> onPath(String name) {
    return Toolchains.path().stream()
        .map(folder -> folder.resolve(name))
        .filter(Files::isExecutable)
        .map(RealPaths::of)
        .findFirst();
  }

  /// Lets only root and [#GROUP] read or run them. The change is permanent.
  static void restrictToGroup() throws IOException {
    for (Path program : search(Stream.of(Path.of("/usr"), Path.of("/opt")))) {
      Files.setAttribute(program, "unix:gid", GROUP);
      Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-x---"));
    }
  }

  private static Set<Path> search(Stream<Path> more) throws IOException {
    List<Path> roots =
        Stream.of(Toolchains.system().stream(), Toolchains.onPath().stream(), more)
            .flatMap(paths -> paths)
            .map(RealPaths::of)
            .distinct()
            .toList();
    var search = new Search();
    peers().values().stream().filter(Files::isRegularFile).forEach(search.named::add);
    for (Path root : roots) {
      if (roots.stream().noneMatch(other -> !other.equals(root) && root.startsWith(other))) {
        Files.walkFileTree(root, search);
      }
    }
    var all = new TreeSet<>(search.named);
    for (Path program : search.named) {
      for (Path other : search.bySize.getOrDefault(Files.size(program), List.of())) {
        if (Files.isReadable(other) && Files.mismatch(program, other) < 0) {
          all.add(other);
        }
      }
    }
    return all;
  }

  private static final class Search extends SimpleFileVisitor<Path> {
    /// No build of these programs is smaller.
    private static final int MIN_BYTES = 100_000;

    final Set<Path> named = new TreeSet<>();
    final Map<Long, List<Path>> bySize = new HashMap<>();

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      if (!attributes.isRegularFile()) {
        return FileVisitResult.CONTINUE;
      }
      if (FILE.matcher(String.valueOf(file.getFileName())).matches() && Files.isReadable(file)) {
        named.add(file);
      } else if (attributes.size() >= MIN_BYTES) {
        bySize.computeIfAbsent(attributes.size(), _ -> new ArrayList<>()).add(file);
      }
      return FileVisitResult.CONTINUE;
    }

    /// A submission cannot read what the grader cannot.
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
      return FileVisitResult.CONTINUE;
    }
  }
}
