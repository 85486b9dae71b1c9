package dev.rediscover.workshop.proof;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Problem;
import dev.rediscover.lessons.course.DesignTrack;
import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.tools.cli.Labs;
import dev.rediscover.tools.worker.JobResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Checks that each design's page shows the diagram that its lab prints on the starter. It
/// generates one test per page, so that the labs run in a worker that has the server loaded.
@NullMarked
final class LabOutputs {
  private static final Pattern BLOCK = Pattern.compile("(?s)\n```text(\n.*?\n)```");
  private static final Pattern ARROW = Pattern.compile("->\\||\\|<-");
  private static final String TEST =
      """
      package dev.rediscover.design;

      class $TYPE {
        @org.junit.jupiter.api.Test
        void matches() throws Exception {
          var console = System.out;
          var bytes = new java.io.ByteArrayOutputStream();
          System.setOut(new java.io.PrintStream(bytes, true, "UTF-8"));
          try {
            $LAB.main(new String[0]);
          } finally {
            System.setOut(console);
          }
          String printed = "\\n" + bytes.toString("UTF-8").replaceAll(" *\\\\R", "\\n");
          // Unlike a learner's class path, the worker's has a backend for the server's log.
          printed = printed.replaceAll("(?m)^(INFO|WARN|ERROR) .*\\n", "");
          if (!printed.contains("$SHOWN")) {
            throw new AssertionError("the lab prints" + printed);
          }
        }
      }
      """;

  private final Map<String, String> sources = new LinkedHashMap<>();
  private final Map<String, String> pagesByTest = new LinkedHashMap<>();
  private final List<Problem> incomplete = new ArrayList<>();

  LabOutputs(CourseModule module) {
    Map<String, Labs.Lab> labs = Labs.find(module.root());
    for (Path page : DesignTrack.pages(module.root())) {
      String name = module.show(page);
      Labs.Lab lab = labs.get(DesignTrack.idOf(page));
      Matcher block = BLOCK.matcher(LessonPage.read(page).section("Lab").text());
      String shown = block.find() ? block.group(1) : null;
      if (lab == null) {
        incomplete.add(Problem.at(name, "has no `...Lab` class beside its tests"));
      } else if (shown == null || !ARROW.matcher(shown).find()) {
        incomplete.add(Problem.at(name, "the first text block of `Lab` must show its diagram"));
      } else {
        addTest(name, lab, shown);
      }
    }
  }

  private void addTest(String page, Labs.Lab lab, String shown) {
    String type = "LabOutput" + sources.size();
    String literal = shown.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    sources.put(
        "dev/rediscover/design/" + type + ".java",
        TEST.replace("$TYPE", type).replace("$LAB", lab.className()).replace("$SHOWN", literal));
    pagesByTest.put("dev.rediscover.design." + type + "#matches", page);
  }

  /// The generated sources by their path.
  Map<String, String> sources() {
    return sources;
  }

  /// The names of the generated tests.
  List<String> tests() {
    return List.copyOf(pagesByTest.keySet());
  }

  /// What is wrong with the pages, given a run of [#tests()] on the starter.
  List<Problem> problems(JobResult result) {
    var problems = new ArrayList<>(incomplete);
    pagesByTest.forEach((name, page) -> {
      if (result.of(name).stream().noneMatch(test -> test.verdict() == Verdict.PASSED)) {
        String cause = result.of(name).map(test -> test.message()).orElse("the lab did not run");
        problems.add(Problem.at(page, "does not show the starter's output:\n" + cause.indent(4)));
      }
    });
    return problems;
  }
}
