package dev.rediscover.grader.judge;

import dev.rediscover.grader.course.Options;
import dev.rediscover.lessons.course.CourseCommand;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Refuses to grade where submissions could reach the instructor's files.
@NullMarked
public final class SandboxCheck {
  private static final String OPT_OUT = "allow-no-sandbox";
  private static final String IMAGE = "rediscover-grader";
  private static final int COLUMNS = 78;

  /// The options of `./course grade` that name a file or folder.
  private static final List<String> PATHS =
      List.of("submissions", "report", "grading", "roster", "extensions");

  /// Those that have another value.
  private static final List<String> VALUES =
      List.of("track", "from", "stage", "cohort", "alike", "workers");

  private SandboxCheck() {}

  /// Checks this machine and the paths in the grader's [Options].
  ///
  /// @param root the root of the course
  /// @throws IllegalArgumentException with the instructor's alternatives
  public static void require(Path root) {
    var paths = new LinkedHashMap<String, Path>();
    for (String option : PATHS) {
      if (!Options.text(option, "").isEmpty()) {
        paths.put(option, Options.path(root, Options.needed(option)));
      }
    }
    if (Sandbox.ofThisMachine().isolates()) {
      var view = new FileView();
      Toolchains.system().forEach(view::show);
      Toolchains.onPath().forEach(view::show);
      Toolchains.strayFiles().forEach(view::cover);
      requireHidden(Options.realPath(root), view);
      paths.values().forEach(path -> requireHidden(path, view));
    } else if (Options.text(OPT_OUT, "no").matches("(?i)yes|true")) {
      System.out.println("warning: no sandbox, so submissions can read and change your files");
    } else {
      throw new IllegalArgumentException(refusal(paths));
    }
  }

  private static void requireHidden(Path path, FileView view) {
    if (view.shows(path)) {
      throw new IllegalArgumentException(
          path
              + " is among the installed programs, which submissions can read. Move it elsewhere.");
    }
  }

  private static String refusal(Map<String, Path> paths) {
    return """
    Nothing was graded, because this machine cannot isolate the students' code from
    your files. Grade in a container, from the root of your clone:

      docker build -t IMAGE -f coursekit/grader/Dockerfile .
      RUN

    On Linux, docs/grading.md#sandbox says how to enable the sandbox instead.
    To run the code unprotected, add --OPT_OUT (Maven: -DOPT_OUT).\
    """
        .replace("IMAGE", IMAGE)
        .replace("OPT_OUT", OPT_OUT)
        .replace("RUN", wrap(runCommand(paths)));
  }

  /// The container is privileged so that the grader can create the sandbox inside it.
  private static List<String> runCommand(Map<String, Path> paths) {
    var docker = new ArrayList<>(List.of("docker run --rm --privileged"));
    var grade = new ArrayList<>(List.of(IMAGE + " grade"));
    String week = Options.text("week", "");
    if (!week.isEmpty()) {
      grade.add(CourseCommand.quoted(week));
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
    for (String option : VALUES) {
      if (!Options.text(option, "").isEmpty()) {
        grade.add("--" + option + " " + CourseCommand.quoted(Options.needed(option)));
      }
    }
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
