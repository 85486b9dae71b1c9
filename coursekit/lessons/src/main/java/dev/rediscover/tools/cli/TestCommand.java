package dev.rediscover.tools.cli;

import dev.rediscover.lessons.board.ScreenSize;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.TestSelection;
import dev.rediscover.lessons.progress.CurrentCode;
import dev.rediscover.tools.runner.ModuleTests;
import dev.rediscover.tools.runner.SelectedTests;
import dev.rediscover.tools.watch.TerminalSize;
import dev.rediscover.tools.workspace.Workspace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "test", description = "Run tests once and show the board.")
@NullMarked
final class TestCommand implements Callable<Integer> {
  private final Context context;

  @Parameters(
      paramLabel = "WHAT",
      completionCandidates = Completions.Targets.class,
      description = {
        "An exercise (1.2), step (4.2.1), drill (skip-list), design lab (news-feed), week"
            + " (week4), stage (p2.3), project week (p2) or module (week01-cache, exercises,"
            + " system-design, project). The default is your next exercise or step.",
        "Add a test class or method (DictTest#name) to run only that."
      })
  private List<String> words = new ArrayList<>();

  @Mixin private RunOptions run = new RunOptions();

  @Option(names = "--reference", description = "Test the reference solution instead of yours.")
  private boolean isReference;

  @Mixin private CommonOptions common = new CommonOptions();

  @Option(names = "--only", description = "Run a stage without the earlier ones.")
  private boolean isAlone;

  @Option(names = "--from", paramLabel = "STAGE", description = "Omit the stages before this one.")
  private String from = "";

  @Option(names = "--keep-going", description = "Continue after a stage has failed.")
  private boolean keepsGoing;

  @Mixin private ServerOptions server = new ServerOptions();

  TestCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Map<String, String> options = server.over(common.over(context));
    if (words.isEmpty() && from.isEmpty() && !isReference) {
      MissingResults.beforeNext(context.catalog(), "", options);
    }
    Map<Path, Map<String, String>> plan = plan();
    if (run.hasAny()) {
      List<Workspace> workspaces = plan.entrySet().stream().map(this::workspace).toList();
      if (!workspaces.stream().allMatch(ModuleTests::compile)) {
        return 1;
      }
      run.requireEffect(workspaces.stream().map(SelectedTests::new).toList());
    }
    boolean mayLookAhead = !isReference && words.stream().noneMatch(Target::isTestPattern);
    List<String> ahead = mayLookAhead ? untouched(options) : List.of();
    // These rows follow the board: the note on looking ahead, or the number of the failed run.
    int below = (ahead.isEmpty() ? 0 : 2) + (run.runs() == 1 ? 0 : 1);
    String screen = TerminalSize.read().minus(below).asProperty();
    boolean isGreen = true;
    for (Map.Entry<Path, Map<String, String>> module : plan.entrySet()) {
      isGreen &= test(workspace(module).with(ScreenSize.PROPERTY, screen));
    }
    if (!isGreen && !ahead.isEmpty()) {
      explainLookingAhead(ahead, options);
    }
    return isGreen ? 0 : 1;
  }

  private Workspace workspace(Map.Entry<Path, Map<String, String>> module) {
    return new Build(context.catalog(), module.getValue()).workspace(module.getKey());
  }

  private boolean test(Workspace workspace) {
    return run.runs() == 1
        ? ModuleTests.run(workspace)
        : RepeatedRuns.run(workspace, run.runs(), ModuleTests::run, System.out::println);
  }

  /// The selected exercises, or none if the learner has written code in one of them.
  private List<String> untouched(Map<String, String> options) {
    Catalog catalog = context.catalog();
    var tested = new ArrayList<String>();
    for (Target target : targets("")) {
      List<String> ids =
          target.exercise().isEmpty()
              ? catalog.ids(target.module()).stream().filter(target::includes).toList()
              : List.of(ExerciseId.exercise(target.exercise()));
      if (!ids.stream().allMatch(CurrentCode.of(target.module(), options)::isUntouched)) {
        return List.of();
      }
      tested.addAll(ids);
    }
    return List.copyOf(tested);
  }

  /// The board's `next:` refers to the run, which differs from the position after looking ahead.
  private void explainLookingAhead(List<String> tested, Map<String, String> options) {
    Catalog catalog = context.catalog();
    NextExercise.path(catalog, "", options)
        .next()
        .map(stop -> NextExercise.firstOpenStep(catalog, stop).exercise())
        .filter(next -> !tested.contains(ExerciseId.exercise(next)))
        .map(next -> "\nUntil you write code here, your next exercise remains " + next + ".")
        .ifPresent(System.out::println);
  }

  /// The modules to test, each with its options by their Maven names.
  Map<Path, Map<String, String>> plan() {
    if (isReference) {
      context.requireReference("--reference");
    }
    Catalog catalog = context.catalog();
    String pattern = words.stream().filter(Target::isTestPattern).collect(Collectors.joining(","));
    var plan = new LinkedHashMap<Path, Map<String, String>>();
    targets(pattern).stream()
        .collect(Collectors.groupingBy(Target::module, LinkedHashMap::new, Collectors.toList()))
        .forEach((module, targets) -> {
          Map<String, String> options = options(module);
          checkOnly(targets);
          if (pattern.isEmpty()) {
            select(targets, options);
          } else {
            options.put("test", pattern);
          }
          Selection.modules(catalog, options, targets.getFirst().isProject());
          plan.put(isReference ? catalog.reference(module) : module, options);
        });
    return plan;
  }

  private List<Target> targets(String pattern) {
    Catalog catalog = context.catalog();
    List<Target> named =
        words.stream()
            .filter(Predicate.not(Target::isTestPattern))
            .flatMap(word -> TestSelection.values(word).stream())
            .map(word -> Target.of(catalog, word))
            .toList();
    if (!named.isEmpty()) {
      return named;
    }
    Map<String, String> options = server.over(common.over(context));
    if (pattern.isEmpty()) {
      return List.of(
          from.isEmpty() ? NextExercise.of(catalog, options) : Target.of(catalog, "project"));
    }
    Path current = NextExercise.lastWorkedOn(catalog.modules(), options);
    return List.of(new Target(Target.moduleOfTest(catalog, pattern, current), 0, ""));
  }

  private Map<String, String> options(Path module) {
    boolean hasStageOption =
        isAlone || !from.isEmpty() || keepsGoing || run.hasStageOption() || server.hasAny();
    if (hasStageOption && !module.equals(context.catalog().project())) {
      throw new UsageError(
          "--only, --from, --keep-going, --repeat, --timeout and --server apply only to project"
              + " stages.");
    }
    Map<String, String> options = server.over(common.over(context));
    Context.putIfGiven(options, "from", from);
    Context.putIfGiven(options, "keepGoing", keepsGoing ? "true" : "");
    run.addTo(options);
    return options;
  }

  private void checkOnly(List<Target> targets) {
    if (isAlone && targets.stream().allMatch(target -> target.exercise().isEmpty())) {
      throw RunOptions.noEffect("--only", "no stage is named");
    }
    if (isAlone && !from.isEmpty()) {
      throw RunOptions.noEffect("--from", "--only omits all earlier stages");
    }
  }

  private void select(List<Target> targets, Map<String, String> options) {
    Target first = targets.getFirst();
    if (targets.stream().anyMatch(target -> target.week() == 0 && target.exercise().isEmpty())) {
      return;
    }
    if (first.isProject() && first.week() == 0 && targets.size() == 1 && !isAlone) {
      options.put("stage", first.exercise());
      return;
    }
    for (Target target : targets) {
      boolean isWeek = target.week() > 0;
      String value = isWeek ? String.valueOf(target.week()) : target.exercise();
      options.merge(isWeek ? "week" : "exercise", value, (list, next) -> list + "," + next);
    }
  }
}
