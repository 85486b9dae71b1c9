package dev.rediscover.workshop.starter;

import dev.rediscover.lessons.CheckHistory;
import dev.rediscover.lessons.CheckHistory.Release;
import dev.rediscover.lessons.source.TemporaryFiles;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.format.Repository;
import dev.rediscover.workshop.handout.TestShell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The work of a student who solved a release with its reference solutions, and never updated.
public final class ReleasedWork {
  private ReleasedWork() {}

  /// The finished releases, oldest first.
  public static List<Release> releases() {
    return CheckHistory.COURSE.releases().stream().filter(one -> !one.commit().isEmpty()).toList();
  }

  /// Writes the module's `src` folder into a student's folder, from the repository's history.
  public static void write(Release release, String module, Path student) throws Exception {
    Path tar = Files.createDirectories(student).resolve("work.tar");
    String main = module + "/src/main";
    new TestShell(Repository.root())
        .git(
            "archive",
            "--output",
            tar.toString(),
            release.commit(),
            module + "/src",
            "solutions/" + main);
    new TestShell(student).succeed("tar xf work.tar && rm work.tar");
    CourseModule.files(student.resolve(main))
        .forEach((path, file) -> {
          Path solution = student.resolve("solutions/" + main).resolve(path);
          if (path.endsWith(".java") && Files.exists(solution)) {
            Texts.write(
                file,
                Texts.read(solution)
                    .replaceAll("(?m)^ *// (exercise|solution) \\S+ (begin|end).*\n", ""));
          }
        });
    TemporaryFiles.delete(student.resolve("solutions"));
  }
}
