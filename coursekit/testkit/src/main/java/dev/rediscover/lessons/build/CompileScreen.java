package dev.rediscover.lessons.build;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.ModuleSources;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// One screen for a module that does not compile: the first error, its line, and what helps. The
/// errors behind it often come from it.
public final class CompileScreen {
  /// What fits a terminal beside a label.
  private static final int CODE_WIDTH = 80;

  private final Path root;
  private final Path module;
  private final List<CompileError> errors;
  private final LastCommit git;

  /// @param errors at least one, in the compiler's order
  public CompileScreen(Path root, Path module, List<CompileError> errors) {
    this.root = root;
    this.module = module;
    this.errors = errors;
    git = new LastCommit(root);
  }

  /// For code that the learner writes.
  public List<String> ofSources(String classPath) {
    List<String> cause = hiddenCause(ModuleSources.of(module));
    if (!cause.isEmpty()) {
      return cause;
    }
    CompileError first = errors.getFirst();
    var lines = new ArrayList<String>();
    lines.add(
        module.getFileName() + " does not compile: " + first.place() + ", " + first.summary());
    lines.addAll(where(first));
    lines.addAll(help(first, classPath));
    others().ifPresent(lines::add);
    return lines;
  }

  /// For the course's tests: they compile, unless somebody changed them or what they call.
  public List<String> ofTests() {
    for (ModuleSources sources : List.of(ModuleSources.testsOf(module), ModuleSources.of(module))) {
      List<String> cause = hiddenCause(sources);
      if (!cause.isEmpty()) {
        return cause;
      }
    }
    CompileError first = errors.getFirst();
    String file = inRepository(first.file());
    var lines = new ArrayList<String>();
    if (git.changed(file).isEmpty()) {
      lines.add(needs(first));
      lines.addAll(where(first));
      lines.addAll(wayBack(first));
    } else {
      lines.add(first.place() + " does not compile: " + first.summary());
      lines.addAll(where(first));
      lines.add(Layout.row("hint", "this course test has been modified"));
      lines.add(Layout.row("see", "git diff " + file));
      lines.add(undo(List.of(file)));
    }
    others().ifPresent(lines::add);
    return lines;
  }

  /// The screen for a cause that the compiler reports in other files, or an empty list.
  private List<String> hiddenCause(ModuleSources sources) {
    List<String> copies = StrayCopies.in(root, sources);
    return copies.isEmpty()
        ? PackageLines.explain(errors.getFirst(), root, module, sources)
        : copies;
  }

  private List<String> where(CompileError error) {
    var rows = new ArrayList<String>();
    rows.add(Layout.row("file", inRepository(error.file())));
    source(error)
        .ifPresent(
            line -> rows.add(Layout.row("line " + error.line(), marked(line, error.column()))));
    for (String detail : error.details()) {
      int colon = detail.indexOf(':');
      if (colon > 0 && !detail.startsWith("symbol")) {
        rows.add(Layout.row(detail.substring(0, colon), detail.substring(colon + 1).strip()));
      }
    }
    return rows;
  }

  private static Optional<String> source(CompileError error) {
    try {
      List<String> lines = Files.readAllLines(error.file());
      return error.line() <= lines.size()
          ? Optional.of(lines.get(error.line() - 1))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /// The line without its indentation, and a mark below the column; a long line is cut at both ends.
  private static String marked(String line, int column) {
    String code = line.stripLeading();
    int at = Math.max(0, column - 1 - (line.length() - code.length()));
    int from = code.length() <= CODE_WIDTH ? 0 : Math.max(0, at - CODE_WIDTH / 2);
    int to = Math.min(code.length(), from + CODE_WIDTH);
    return code.substring(Math.min(from, to), to) + "\n" + " ".repeat(at - from) + "^";
  }

  private List<String> help(CompileError error, String classPath) {
    var places = new ArrayList<>(ModuleSources.of(module).roots());
    Arrays.stream(classPath.split(File.pathSeparator)).map(Path::of).forEach(places::add);
    List<String> elsewhere = changedElsewhere(error);
    return Hint.of(error, new ClassIndex(places))
        .or(() -> Hint.onUsage(error.summary()).filter(_ -> elsewhere.isEmpty()))
        .map(hint -> List.of(Layout.row("hint", hint)))
        .orElse(elsewhere);
  }

  /// The file with the error is as it was, so something that it needs is not.
  private List<String> changedElsewhere(CompileError error) {
    List<String> changed = inMainRoots(git::changed);
    if (changed.isEmpty() || changed.contains(inRepository(error.file()))) {
      return List.of();
    }
    String files = String.join(" ", changed);
    return List.of(
        Layout.row("hint", "this file is unchanged, so the cause is in a file that you edited"),
        Layout.row("see", "git diff " + files));
  }

  private String needs(CompileError error) {
    Optional<String> needed =
        error
            .symbol()
            .map(symbol -> {
              String name = symbol.substring(symbol.indexOf(' ') + 1);
              boolean isClass = symbol.startsWith("class ");
              return isClass
                  ? "the class " + name
                  : owner(error).map(o -> o + ".").orElse("") + name;
            });
    return needed
        .map(name ->
            "The tests of " + module.getFileName() + " need " + name + ", which no longer exists.")
        .orElse(
            "The tests of "
                + module.getFileName()
                + " do not compile against your code: "
                + error.summary());
  }

  /// The class of the learner's in which the compiler looked; none where it looked in the test itself.
  private Optional<String> owner(CompileError error) {
    return error.location().filter(name -> !(name + ".java").equals(fileName(error.file())));
  }

  private List<String> wayBack(CompileError error) {
    List<String> changed = inMainRoots(git::changed);
    List<String> about =
        error
            .symbol()
            .filter(symbol -> symbol.startsWith("class "))
            .map(symbol -> symbol.substring("class ".length()))
            .or(() -> owner(error))
            .map(name -> inMainRoots(folder -> git.committed(folder, name + ".java")))
            .orElse(changed);
    List<String> suspects = about.stream().filter(changed::contains).toList();
    if (suspects.isEmpty()) {
      // Committed already, or there is no git.
      return about.isEmpty()
          ? List.of()
          : List.of(Layout.row("see", "git log -p " + String.join(" ", about)));
    }
    return List.of(Layout.row("see", "git diff " + String.join(" ", suspects)), undo(suspects));
  }

  private static String undo(List<String> files) {
    String[] words = Stream.concat(Stream.of("restore"), files.stream()).toArray(String[]::new);
    return Layout.row("undo", CourseCommand.of(words));
  }

  /// The files that a Git query finds in the learner's and the given sources.
  private List<String> inMainRoots(Function<String, List<String>> query) {
    return ModuleSources.of(module).roots().stream()
        .flatMap(folder -> query.apply(inRepository(folder)).stream())
        .toList();
  }

  private Optional<String> others() {
    int more = errors.size() - 1;
    return more == 0
        ? Optional.empty()
        : Optional.of(
            "(and "
                + more
                + (more == 1 ? " more error" : " more errors")
                + ": fix this one first)");
  }

  private String inRepository(Path path) {
    return path.startsWith(root)
        ? root.relativize(path).toString().replace('\\', '/')
        : path.toString();
  }

  private static String fileName(Path path) {
    return path.getFileName().toString();
  }
}
