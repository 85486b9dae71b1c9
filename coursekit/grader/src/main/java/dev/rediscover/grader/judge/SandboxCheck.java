package dev.rediscover.grader.judge;

import static java.util.Map.entry;

import dev.rediscover.grader.course.RealPaths;
import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.tools.options.GradeOptions;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Refuses to grade where submissions could reach the instructor's files.
@NullMarked
public final class SandboxCheck {
  private static final String IMAGE = "rediscover-grader";
  private static final int COLUMNS = 78;

  private SandboxCheck() {}

  /// Checks this machine and the paths in the grader's options.
  ///
  /// @param root the root of the course
  /// @throws IllegalArgumentException with the instructor's alternatives
  public static void require(Path root, GradeOptions options) {
    var paths = new LinkedHashMap<String, Path>();
    Stream.of(
            entry("submissions", options.submissions),
            entry("report", options.report),
            entry("grading", options.grading),
            entry("roster", options.roster),
            entry("extensions", options.extensions))
        .filter(option -> !option.getValue().isEmpty())
        .forEach(option -> paths.put(option.getKey(), RealPaths.ofOption(option.getValue())));
    if (Sandbox.ofThisMachine().isolates()) {
      var view = new FileView();
      Toolchains.system().forEach(view::show);
      Toolchains.onPath().forEach(view::show);
      Toolchains.strayFiles().forEach(view::cover);
      requireHidden(RealPaths.of(root), view);
      paths.values().forEach(path -> requireHidden(path, view));
    } else if (options.allowsNoSandbox) {
      System.out.println("warning: no sandbox, so submissions can read and change your files");
    } else {
      throw new IllegalArgumentException(refusal(options, paths));
    }
  }

  private static void requireHidden(Path path, FileView view) {
    if (view.shows(path)) {
      throw new IllegalArgumentException(
          path
              + " is among the installed programs, which submissions can read. Move it elsewhere.");
    }
  }

  private static String refusal(GradeOptions options, Map<String, Path> paths) {
    return """
    Nothing was graded, because this machine cannot isolate the students' code from
    your files. Grade in a container, from the root of your clone:

      docker build -t IMAGE -f coursekit/grader/Dockerfile .
      RUN

    On Linux, docs/grading.md#sandbox says how to enable the sandbox instead.
    To run the code unprotected, add --allow-no-sandbox.\
    """
        .replace("IMAGE", IMAGE)
        .replace("RUN", wrap(runCommand(options, paths)));
  }

  /// The container is privileged so that the grader can create the sandbox inside it.
  private static List<String> runCommand(GradeOptions options, Map<String, Path> paths) {
    var docker = new ArrayList<>(List.of("docker run --rm --privileged"));
    var grade = new ArrayList<>(List.of(IMAGE + " grade"));
    if (!options.module.isEmpty()) {
      grade.add(CourseCommand.quoted(options.module));
    }
    paths.forEach((option, path) -> {
      // The grader must still recognize a report folder among the submissions.
      Path submissions = paths.getOrDefault("submissions", path);
      String inside =
          option.equals("report") && path.startsWith(submissions)
              ? "/submissions/" + submissions.relativize(path).toString().replace('\\', '/')
              : "/" + option;
      docker.add("-v " + CourseCommand.quoted(path + ":/" + option));
      grade.add("--" + option + " " + CourseCommand.quoted(inside));
    });
    Stream.of(
            entry("track", options.track),
            entry("from", options.from),
            entry("stage", options.stage),
            entry("cohort", options.cohort()),
            entry("alike", options.checksSimilarity ? "yes" : ""),
            entry("workers", options.workers.given()))
        .filter(one -> !one.getValue().isEmpty())
        .forEach(
            one -> grade.add("--" + one.getKey() + " " + CourseCommand.quoted(one.getValue())));
    docker.addAll(grade);
    return docker;
  }

  /// PowerShell and cmd continue a line in different ways, so Windows gets a single line.
  private static String wrap(List<String> parts) {
    var text = new StringBuilder(parts.getFirst());
    for (String part : parts.subList(1, parts.size())) {
      int width = text.length() - text.lastIndexOf("\n") + part.length() + 2;
      text.append(width > COLUMNS && File.separatorChar == '/' ? " \\\n    " : " ").append(part);
    }
    return text.toString();
  }
}
