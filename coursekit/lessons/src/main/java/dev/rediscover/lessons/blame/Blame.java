package dev.rediscover.lessons.blame;

import dev.rediscover.lessons.CourseCommand;
import dev.rediscover.lessons.ExerciseId;
import dev.rediscover.lessons.ExercisePages;
import dev.rediscover.lessons.HandoutLayout;
import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.SourcePaths;
import dev.rediscover.lessons.board.ProgressNotes;
import dev.rediscover.lessons.progress.ExerciseSources;
import dev.rediscover.lessons.runner.ModuleTests;
import dev.rediscover.lessons.runner.PomSettings;
import dev.rediscover.lessons.worker.TestResult;
import dev.rediscover.lessons.workspace.DeskError;
import dev.rediscover.lessons.workspace.Place;
import dev.rediscover.lessons.workspace.Workspace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Finds the earlier week, and the exercise in it, from which a failure of a later one comes: `./course blame`.
///
/// What fails on the learner's own weeks runs again with our solution in the place of each of them in
/// turn, then with our code of one exercise after another. Where it passes is the guilty one.
public final class Blame {
  /// So many tests tell enough, and cost little.
  private static final int TESTS_MAX = 12;

  private final Path root;
  private final Path module;
  private final List<Path> classPath;
  private final PomSettings settings;
  private final Path scratch;
  private final List<Layer> layers = new ArrayList<>();
  private final FailingTests failing;
  private final Trials trials;
  private final Consumer<String> out;
  private final String layerFlags;

  /// The exercises at whose placeholders tests have stopped, which is no bug.
  private final Set<String> unwritten = new TreeSet<>(ExerciseId.IN_ORDER);

  Blame(Workspace workspace, Consumer<String> out) {
    root = workspace.root();
    module = workspace.module();
    classPath = workspace.classPath();
    settings = new PomSettings(workspace);
    this.out = out;
    String flags = workspace.property("rediscover.layers");
    layerFlags = flags.isEmpty() ? " -Dlayers=mine" : flags;
    scratch = Trials.scratch(module);
    for (Path week : ExercisePages.modules(root)) {
      if (!week.equals(module) && classPath.contains(week.resolve("target/classes"))) {
        layers.add(new Layer(root, week, classPath, scratch));
      }
    }
    failing = new FailingTests(module);
    trials = new Trials(module, classPath, settings, scratch);
  }

  /// @param arguments the repository, the module's folder, and the test JVM's flags
  public static void main(String[] arguments) {
    System.exit(run(Workspace.ofThisJvm(arguments, arguments[2])));
  }

  /// Compiles, searches and prints the result. The property `test` may name the tests to look at.
  ///
  /// @return the exit status
  public static int run(Workspace workspace) {
    if (!ModuleTests.compile(workspace)) {
      return 1;
    }
    try {
      new Blame(workspace, Blame::print).run(workspace.property("test"));
      return 0;
    } catch (DeskError e) {
      print(e.getMessage());
      return 1;
    }
  }

  private static void print(String line) {
    System.out.println(line);
    System.out.flush();
  }

  /// Searches, and tells what it finds on the way.
  ///
  /// @param pattern the tests to look at; the empty one means those that failed last. If none is known, the first
  ///     that are found to fail will do, unless they fail on our weeks as well
  void run(String pattern) {
    if (layers.isEmpty()) {
      throw new DeskError(
          module.getFileName()
              + " uses no code that you wrote in an earlier week, so there is nothing to trace.");
    }
    String known = pattern.isEmpty() ? failing.lastTime() : pattern;
    String weeks = String.join(", ", layers.stream().map(Layer::name).toList());
    out.accept(
        (known.isEmpty() ? "Looking for tests that fail" : "Rerunning the failed tests")
            + ", on your own "
            + weeks
            + " ...");
    boolean isServer = !module.getFileName().toString().startsWith("week");
    if (known.isEmpty() && isServer && layers.stream().anyMatch(this::isFoundByItsTests)) {
      return;
    }
    List<String> red = red(known.isEmpty() ? trials.search(TESTS_MAX) : trials.matching(known));
    if (red.isEmpty()) {
      out.accept(
          unwritten.isEmpty()
              ? "These tests pass on your own weeks, so there is no failure to trace."
              : "No test found a bug. Some need code that you have not written yet: "
                  + ProgressNotes.list(List.copyOf(unwritten))
                  + ".");
      return;
    }
    Map<Path, List<Path>> allOurs = new HashMap<>();
    layers.forEach(layer -> allOurs.putAll(layer.replacedBy(layer.reference())));
    List<String> theirs = trials.passing(red, allOurs);
    var tried = new ArrayList<>(red);
    while (known.isEmpty() && theirs.isEmpty() && !red.isEmpty()) {
      out.accept("These also fail on the reference weeks. Continuing the search ...");
      red = red(trials.search(TESTS_MAX));
      tried.addAll(red);
      theirs = trials.passing(red, allOurs);
    }
    if (theirs.isEmpty() && !trials.anyFails(tried, allOurs)) {
      out.accept("On the reference weeks, these tests need code that you have not written yet.");
      out.accept("Finish that exercise, or run the tests of your earlier weeks.");
      return;
    }
    if (theirs.isEmpty()) {
      out.accept(
          "The tests also fail on the reference weeks, so the bug is in "
              + module.getFileName()
              + " itself.");
      return;
    }
    for (Layer layer : layers) {
      List<String> cured = trials.passing(theirs, layer.replacedBy(layer.reference()));
      out.accept(
          Layout.row(
              "tried",
              "reference "
                  + layer.name()
                  + " with the rest of your code: "
                  + count(cured, theirs)));
      if (!cured.isEmpty()) {
        String shortest = failing.shortestFirst(cured).getFirst();
        ownTest(layer, tell(trials, layer, shortest));
        out.accept(
            Layout.row("then", command(SourcePaths.pathIn(root, module), shortest, layerFlags)));
        return;
      }
    }
    out.accept("The tests pass with all reference weeks, but not with any single one.");
    out.accept(
        "At least two of your weeks have a bug. Make their tests pass, starting with the earliest.");
  }

  /// The tests of the server take many minutes. Those of a week are quick, and find most of what is wrong with it.
  private boolean isFoundByItsTests(Layer layer) {
    out.accept(Layout.row("trying", "the tests of your " + layer.name()));
    Trials own = ownTests(layer);
    List<String> red;
    Optional<Layer> guilty;
    do {
      red = failures(own.search(1));
      List<String> failing = red;
      // What a week's tests find may be the fault of an earlier one.
      guilty =
          layers.subList(0, layers.indexOf(layer) + 1).reversed().stream()
              .filter(each -> !own.passing(failing, each.replacedBy(each.reference())).isEmpty())
              .findFirst();
    } while (guilty.isEmpty() && !red.isEmpty());
    if (guilty.isPresent()) {
      tell(own, guilty.get(), red.getFirst());
      String flags = guilty.get() == layer ? "" : layerFlags;
      out.accept(Layout.row("test", command(layer.name(), red.getFirst(), flags)));
    }
    return guilty.isPresent();
  }

  private List<String> failures(List<TestResult> results) {
    results.stream().map(TestResult::exercise).filter(id -> !id.isEmpty()).forEach(unwritten::add);
    return results.stream().filter(Trials::isFailure).map(TestResult::test).toList();
  }

  /// A week's own tests, on the learner's classes.
  private Trials ownTests(Layer layer) {
    var path = new ArrayList<>(List.of(layer.testClasses()));
    path.addAll(classPath.stream().filter(entry -> !entry.startsWith(module)).toList());
    return new Trials(layer.module(), path, settings, scratch);
  }

  private static String count(List<String> passed, List<String> all) {
    return passed.size() + " of " + all.size() + (all.size() == 1 ? " test passes" : " tests pass");
  }

  /// The tests that fail on the learner's own weeks, the shortest first; not those of exercises
  /// that are still to do.
  private List<String> red(List<TestResult> verdicts) {
    List<String> red = failures(verdicts);
    if (!red.isEmpty()) {
      out.accept(Layout.row("fail", red.size() + " of " + verdicts.size()));
    }
    return failing.shortestFirst(red).stream().limit(TESTS_MAX).toList();
  }

  /// The week is known; now the exercise.
  ///
  /// @param trials of the module that has the test
  /// @return the exercise; in a handout, all exercises that share its files
  private List<Place> tell(Trials trials, Layer layer, String test) {
    Optional<String> guilty =
        layer.exercises().stream()
            .filter(exercise ->
                layer
                    .withOur(exercise)
                    .map(classes -> !trials.passing(List.of(test), layer.behind(classes)).isEmpty())
                    .orElse(false))
            .findFirst();
    out.accept("");
    out.accept(
        TestResult.shortName(test)
            + " fails with your "
            + layer.name()
            + ", and passes with the reference.");
    if (guilty.isEmpty()) {
      out.accept("Replacing a single exercise does not fix it, so test the whole module:");
      out.accept(Layout.row("all", CourseCommand.of("test", layer.name())));
      return List.of();
    }
    if (!HandoutLayout.isHandout(root)
        && ExerciseSources.of(layer.module()).isUntouched(guilty.get())) {
      out.accept(
          "That is no bug: it needs exercise " + guilty.get() + ", which you have not started.");
      return List.of();
    }
    if (HandoutLayout.isHandout(root)) {
      return layer.compiled().report(guilty.get(), out);
    }
    Place place = Place.of(root, guilty.get());
    out.accept("Look at exercise " + place.id() + " " + place.section().title() + ":");
    out.accept("the test passes when only that exercise uses the reference code.");
    if (place.isOpen()) {
      out.accept(Layout.row("state", "not fully implemented yet"));
    }
    out.accept(Layout.row("read", layer.name() + "/" + place.section().place()));
    return List.of(place);
  }

  /// The fault is easier to see in a test of its own week, if one finds it.
  private void ownTest(Layer layer, List<Place> places) {
    if (places.isEmpty()) {
      return;
    }
    Trials own = ownTests(layer);
    List<String> red =
        places.stream()
            .flatMap(place -> own.ofExercise(place.id()).stream())
            .filter(TestResult::isRed)
            .map(TestResult::test)
            .toList();
    if (red.isEmpty()) {
      out.accept(Layout.row("its tests", "pass: only the later test detects this bug"));
    } else {
      String shortest = new FailingTests(layer.module()).shortestFirst(red).getFirst();
      out.accept(Layout.row("test", command(layer.name(), shortest, "")));
    }
  }

  private static String command(String module, String test, String flags) {
    return CourseCommand.replay(module, "", TestResult.shortName(test), flags);
  }
}
