package dev.rediscover.grader.judge;

import dev.rediscover.grader.course.RealPaths;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.project.Executables;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// The allow list of the sandbox: the files of this machine that programs need in order to run.
///
/// It never has the whole folder of an installation, because a roster may lie there too.
@NullMarked
final class Toolchains {
  private static final String LIBRARIES = "lib|lib32|lib64|libexec|include";

  /// The further parts of Go and pyenv, by a folder that identifies each.
  private static final Map<String, String> LAYOUTS =
      Map.of(
          "pkg/tool", "src|pkg|go\\.env|VERSION",
          "pyenv.d", "versions?|plugins|pyenv\\.d");

  private static final List<Path> SYSTEM = findSystem();

  /// Only the project track needs these.
  private static final class OnPath {
    static final Toolchains FOUND = new Toolchains();
  }

  private final Set<Path> folders = new TreeSet<>();
  private final Set<Path> parts = new TreeSet<>();
  private final List<Path> strays = new ArrayList<>();

  private Toolchains() {
    path().forEach(this::addFolder);
  }

  /// The system's programs and libraries, and the JDK.
  static List<Path> system() {
    return SYSTEM;
  }

  /// The other programs on the PATH and their libraries, unless they are in the home folder.
  static Set<Path> onPath() {
    return OnPath.FOUND.parts;
  }

  /// What lies among those programs, but is not a program.
  static List<Path> strayFiles() {
    return OnPath.FOUND.strays;
  }

  /// The absolute folders of the PATH. A relative one would be the submission's own.
  static List<Path> path() {
    return Executables.ofThisMachine().path().stream()
        .map(File::new)
        .filter(folder -> folder.isAbsolute() && folder.isDirectory())
        .map(File::toPath)
        .toList();
  }

  private static List<Path> findSystem() {
    var all = new ArrayList<Path>();
    all.addAll(children(Path.of("/"), "s?bin|" + LIBRARIES));
    all.addAll(children(Path.of("/usr"), "s?bin|share|.*-linux-.*|" + LIBRARIES));
    all.addAll(children(Path.of("/usr/local"), LIBRARIES));
    // Debian's JDK has links to its files in /etc.
    String settings = "alternatives|ld\\.so\\..*|localtime|(java|mono|php|python).*";
    all.addAll(children(Path.of("/etc"), settings));
    all.addAll(children(Path.of(System.getProperty("java.home")), "bin|conf|lib|release"));
    return List.copyOf(all);
  }

  private void addFolder(Path folder) {
    Path real = RealPaths.of(folder);
    if (isPersonal(real)) {
      return;
    }
    boolean isBin = isBin(real);
    if (isBin) {
      parts.add(folder);
    }
    if (!folders.add(real)) {
      return;
    }
    boolean isSystem = isSystem(real);
    for (Path file : children(real, "(?s).*")) {
      if (Files.isRegularFile(file) && Files.isExecutable(file)) {
        addProgram(file, isBin ? file : folder.resolve(file.getFileName()));
      } else if (isBin && !isSystem && !Files.isSymbolicLink(file)) {
        strays.add(file);
      }
    }
    if (!isSystem) {
      addLibraries(isBin ? real.resolve("..").normalize() : real);
    }
  }

  private void addProgram(Path file, Path onPath) {
    Path target = RealPaths.of(file);
    Path home = Objects.requireNonNull(target.getParent());
    if (isPersonal(target) || (isSystem(file) && isSystem(target))) {
      return;
    }
    if (!target.equals(file) || !isBin(home)) {
      parts.add(onPath);
    }
    if (isBin(home)) {
      addFolder(home);
    }
  }

  private void addLibraries(Path installation) {
    parts.addAll(children(installation, LIBRARIES));
    LAYOUTS.forEach((sign, names) -> {
      if (Files.isDirectory(installation.resolve(sign))) {
        parts.addAll(children(installation, names));
      }
    });
  }

  private static boolean isBin(Path folder) {
    return String.valueOf(folder.getFileName()).matches("s?bin|shims");
  }

  private static boolean isSystem(Path real) {
    return SYSTEM.stream().anyMatch(real::startsWith);
  }

  /// Scripts in the home folder may hold secrets. WSL puts folders of Windows' drives on the PATH,
  /// where every file is executable.
  private static boolean isPersonal(Path real) {
    Path home = RealPaths.of(Path.of(System.getProperty("user.home")));
    return (home.getNameCount() > 0 && real.startsWith(home))
        || real.toString().matches("/mnt/[a-z]/.*");
  }

  private static List<Path> children(Path folder, String pattern) {
    if (!Files.isDirectory(folder) || !Files.isReadable(folder)) {
      return List.of();
    }
    return FileBytes.list(folder).stream()
        .filter(file -> String.valueOf(file.getFileName()).matches(pattern))
        .toList();
  }
}
