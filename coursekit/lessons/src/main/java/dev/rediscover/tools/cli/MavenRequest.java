package dev.rediscover.tools.cli;

import dev.rediscover.lessons.course.TestSelection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Interprets the course's `-D` options for `.mvn/desk.bsh`, which calls `./course --maven`. It
/// runs a command such as `-Dreset=1.2`, or checks a selection and finds the modules to test.
@NullMarked
final class MavenRequest {
  private static final List<String> COMMANDS =
      List.of("watch", "blame", "reset", "compare", "update", "mock");
  private static final String WORKSHOP_PROFILES =
      ".*\\b(course|grade|gradescope|handout|starters|seeds|pit)\\b.*";

  private final Catalog catalog;
  private final Map<String, String> options;

  /// The modules that `-pl` names.
  private final List<String> named;

  private final boolean hasGoal;

  /// @param options the user's properties, and the script's `course.modules`, `course.goals` and
  ///     `course.profiles`
  MavenRequest(Path root, Map<String, String> options) {
    catalog = new Catalog(root);
    this.options = options;
    named = TestSelection.values(options.getOrDefault("course.modules", ""));
    hasGoal = !options.getOrDefault("course.goals", "").isEmpty();
  }

  /// Overwrites the request with the modules to test, one on each line, and returns 0 if the build
  /// may go on. After a command, only the root is left.
  static int answer(Path root, Path file) {
    var request = new MavenRequest(root, PropertyFiles.read(file));
    try {
      Optional<List<String>> command = request.command();
      List<String> modules = command.isPresent() ? List.of(".") : request.modules();
      // Maven would restart its build even for the modules that it has already.
      Files.write(file, command.isEmpty() && modules.equals(request.named) ? List.of() : modules);
      var context = new Context(request.catalog, request.options);
      return command.map(words -> Course.execute(context, words.toArray(String[]::new))).orElse(0);
    } catch (UsageError | IOException e) {
      System.out.println(e.getMessage());
      return 1;
    }
  }

  /// The arguments of `./course` that the request stands for, unless it asks for a build.
  Optional<List<String>> command() {
    Optional<String> asked = COMMANDS.stream().filter(options::containsKey).findFirst();
    if (asked.isEmpty()) {
      boolean isBare = !hasGoal && named.isEmpty() && !Selection.isAmong(options);
      return isBare ? Optional.of(List.of("--help")) : Optional.empty();
    }
    String command = asked.get();
    String value = options.getOrDefault(command, "");
    var arguments = new ArrayList<>(List.of(command));
    if (!value.matches("true|")) {
      arguments.addAll(List.of("--", value));
    } else if (command.matches("watch|blame") && !named.isEmpty()) {
      arguments.add(named.getFirst());
    } else if (command.matches("reset|compare")) {
      throw new UsageError("Specify an exercise, for example: mvn \"-D" + command + "=1.2\"");
    }
    return Optional.of(arguments);
  }

  /// The modules to test, as `-pl` takes them; empty if the build is to stay as it is.
  List<String> modules() {
    LayerOptions.check(catalog, options);
    // The workshop has its own meanings for -Dweek and -Dstage.
    boolean isWorkshop =
        named.contains("coursekit/workshop")
            || options.getOrDefault("course.profiles", "").matches(WORKSHOP_PROFILES);
    if (!Selection.isAmong(options) || isWorkshop) {
      // A handout's other modules have no tests.
      boolean isAllOfHandout = catalog.isHandout() && named.isEmpty();
      return isAllOfHandout ? catalog.modules().stream().map(catalog::name).toList() : List.of();
    }
    boolean isProject = named.stream().anyMatch(module -> module.endsWith("/project"));
    var modules = new ArrayList<String>();
    Selection.modules(catalog, options, isProject)
        .forEach((module, word) -> {
          List<String> homes =
              Stream.of(module, catalog.reference(module))
                  .map(catalog::name)
                  .filter(named::contains)
                  .toList();
          if (!hasGoal) {
            throw new UsageError("Add the goal, as in mvn test, or run:", Catalog.testRow(word));
          }
          if (homes.isEmpty() && !named.isEmpty()) {
            throw new UsageError(
                word
                    + " is in "
                    + catalog.name(module)
                    + ", not in "
                    + String.join(" or ", named)
                    + ".",
                Catalog.testRow(word));
          }
          modules.addAll(named.isEmpty() ? List.of(catalog.name(module)) : homes);
        });
    return modules;
  }
}
