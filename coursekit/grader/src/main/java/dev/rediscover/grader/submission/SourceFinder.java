package dev.rediscover.grader.submission;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.submission.Contents.Item;
import dev.rediscover.lessons.course.SourcePaths;
import dev.rediscover.lessons.io.TextDecoder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds a module's sources among the files that somebody has handed in.
///
/// People hand in whole repositories, a module under another name, or only the files that they have changed. So a
/// folder is known by the course's files in it, and a file that lies alone by the package that it names.
final class SourceFinder {
  /// Where the sources of a module are.
  static final String MAIN = SourcePaths.MAIN + "/";

  private static final String GIVEN = SourcePaths.GIVEN + "/";

  private static final int FILES_MAX = 5_000;
  static final int FILE_BYTES_MAX = 1 << 20;
  private static final long BYTES_MAX = 16 << 20;

  private static final Pattern JAVA = Pattern.compile("(?U)(?:.*/)?([\\w$-]+\\.java)");
  private static final Pattern PACKAGE =
      Pattern.compile("(?Um)^\\s*package\\s+([\\w.]+)\\s*(?:;|$)");

  /// To find the package's name in.
  private static final int BEGINNING = 1 << 16;

  private static final Pattern IN_A_MODULE =
      Pattern.compile("(?:.*/)?src/(?:main|given|test|update)/.*");

  /// Compiled classes, and the solutions that come with the course. A clone of release 1.8.0 also
  /// has the folder `retired`.
  private static final Pattern NOT_THEIRS =
      Pattern.compile("(?:.*/)?(?:target|solutions|retired/week[^/]*/src)/.*");

  private final CourseModule module;
  private final Contents contents;
  private final Set<String> ours;

  SourceFinder(CourseModule module, Contents contents) {
    this.module = module;
    this.contents = contents;
    this.ours = namesOf(module);
  }

  /// The paths by which a module is known: nearly every one has a `package-info.java`.
  private static Set<String> namesOf(CourseModule module) {
    var names = new HashSet<String>(module.solutionSources().keySet());
    names.removeIf(path -> path.endsWith("/package-info.java"));
    return names;
  }

  /// The folder that the sources are in, with a slash at its end; nothing if they aren't in one.
  /// It is a `src/main/java` even if only the given files beside it were submitted.
  private Optional<String> root() {
    return candidates().stream().findFirst();
  }

  /// The Java files among `texts` that were misread, and what was submitted but does not count.
  List<String> notes(Map<String, String> texts) throws IOException {
    List<String> misread =
        texts.entrySet().stream()
            .filter(file -> file.getKey().endsWith(".java"))
            .filter(file -> file.getValue().contains("\uFFFD") || file.getValue().contains("\0"))
            .map(file -> file.getKey() + " is not UTF-8, so some of its characters were misread.")
            .toList();
    return Stream.concat(misread.stream(), unused().stream()).toList();
  }

  /// What was submitted but does not count, including a second copy of the module.
  private List<String> unused() throws IOException {
    List<String> roots = candidates();
    if (roots.isEmpty()) {
      return List.of();
    }
    var notes = new ArrayList<>(Besides.of(contents, roots.getFirst(), module));
    roots.stream()
        .skip(1)
        .filter(root -> !("/" + root).contains("/kept/"))
        .findFirst()
        .ifPresent(
            copy -> notes.add(copy + ": not read. The grader took " + roots.getFirst() + "."));
    return notes;
  }

  /// The possible roots, best first.
  private List<String> candidates() {
    return contents.files().keySet().stream()
        .map(path -> hasGivenRoot() ? path.replace(GIVEN, MAIN) : path)
        .filter(path -> ("/" + path).contains("/" + MAIN))
        .map(path -> path.substring(0, ("/" + path).indexOf("/" + MAIN) + MAIN.length()))
        .distinct()
        .filter(root -> !NOT_THEIRS.matcher(root).matches())
        .filter(root -> isNamed(root) || ours.stream().anyMatch(path -> has(root, path)))
        .sorted(
            Comparator.comparing((String root) -> !isNamed(root))
                .thenComparing(root -> root.split("/").length)
                .thenComparing(Comparator.naturalOrder()))
        .toList();
  }

  private boolean isNamed(String root) {
    return ("/" + root).endsWith("/" + module.name() + "/" + MAIN);
  }

  private boolean has(String root, String path) {
    return roots(root).stream().anyMatch(each -> contents.files().containsKey(each + path));
  }

  private boolean hasGivenRoot() {
    return !module.isProject() && !module.isDrills();
  }

  /// A [#root()] and the root of the given files beside it, in order of precedence.
  private List<String> roots(String root) {
    String home = root.substring(0, root.length() - MAIN.length());
    return hasGivenRoot() ? List.of(root, home + GIVEN) : List.of(root);
  }

  /// The module's Java sources, or the project's server in another language, by their paths among
  /// the sources.
  Map<String, Item> find() throws IOException {
    Optional<String> root = root();
    var java = root.isPresent() ? in(roots(root.get())) : loose();
    Optional<String> server =
        module.isProject() ? ServerSources.folder(contents, !java.isEmpty()) : Optional.empty();
    if (server.isEmpty()) {
      return java;
    }
    Map<String, Item> items = ServerSources.items(contents, server.get());
    if (ServerSources.needsJava(contents, server.get())) {
      items.putAll(java);
    }
    return items;
  }

  /// The Java files of these roots. If two have the same path, the first counts, so that a stray
  /// copy of a given file does not fail the whole submission.
  private Map<String, Item> in(List<String> roots) {
    Map<String, Item> found = new TreeMap<>();
    for (String root : roots) {
      contents
          .files()
          .forEach((path, item) -> {
            if (path.startsWith(root) && JAVA.matcher(path).matches()) {
              found.putIfAbsent(path.substring(root.length()), item);
            }
          });
    }
    return found;
  }

  /// Java files that lie in no such folder, by the paths that their packages give them. Nothing if none of them
  /// is one of the module's.
  Map<String, Item> loose() throws IOException {
    Set<String> ofOthers = new HashSet<>(module.testSources().keySet());
    for (CourseModule other : Course.at(module.root()).taught()) {
      if (!other.name().equals(module.name())) {
        ofOthers.addAll(namesOf(other));
      }
    }
    Map<String, Item> found = new TreeMap<>();
    Map<String, String> uploadedAs = new TreeMap<>();
    // The first file of a name counts, and a zip of the contents of `src` has both roots.
    var files = new ArrayList<>(contents.files().entrySet());
    files.sort(Comparator.comparing(file -> ("/" + file.getKey()).contains("/given/java/")));
    for (Map.Entry<String, Item> file : files) {
      String path = file.getKey();
      Matcher name = JAVA.matcher(FileNames.withoutCopySuffix(path));
      boolean isLoose = !IN_A_MODULE.matcher(path).matches() && !NOT_THEIRS.matcher(path).matches();
      if (isLoose && name.matches() && found.size() <= FILES_MAX) {
        Matcher home = PACKAGE.matcher(TextDecoder.decode(file.getValue().beginning(BEGINNING)));
        String own =
            home.find()
                ? home.group(1).replace('.', '/') + "/" + name.group(1)
                : withoutPackage(name.group(1));
        String copy = path.substring(path.lastIndexOf('/') + 1);
        if (!ofOthers.contains(own)
            && FileNames.BY_COPY_NUMBER.compare(copy, uploadedAs.getOrDefault(own, "")) > 0) {
          uploadedAs.put(own, copy);
          found.put(own, file.getValue());
        }
      }
    }
    return found.keySet().stream().anyMatch(ours::contains) ? found : Map.of();
  }

  /// A course file that has lost its package declaration must still get its compile error.
  private String withoutPackage(String fileName) {
    List<String> known = ours.stream().filter(path -> path.endsWith("/" + fileName)).toList();
    return known.size() == 1 ? known.getFirst() : fileName;
  }

  /// Reads files as far as they can be a solution's.
  ///
  /// @throws IllegalArgumentException if they are too much
  static Map<String, String> texts(Map<String, Item> files) throws IOException {
    Map<String, String> texts = new TreeMap<>();
    long bytes = 0;
    for (Map.Entry<String, Item> file : files.entrySet()) {
      byte[] text = file.getValue().beginning(FILE_BYTES_MAX + 1);
      bytes += text.length;
      if (text.length > FILE_BYTES_MAX || bytes > BYTES_MAX || texts.size() == FILES_MAX) {
        throw new IllegalArgumentException(
            "the submission is too large: the limit is " + file.getKey());
      }
      texts.put(file.getKey(), TextDecoder.decode(text));
    }
    return texts;
  }
}
