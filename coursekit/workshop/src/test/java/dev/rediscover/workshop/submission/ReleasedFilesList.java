package dev.rediscover.workshop.submission;

import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.handout.TestShell;
import dev.rediscover.workshop.starter.StarterTree;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// Writes the list of [ReleasedFiles].
public final class ReleasedFilesList {
  private static final String STUDENTS_FILE =
      "(week[^/]+|exercises|exercises/project|coursekit/raft)"
          + "/(pom\\.xml|src/(main|given|test)/java/.*\\.java)";

  private ReleasedFilesList() {}

  /// Adds the files of a release's checkout to the list of a course.
  public static void add(Path release, Path course) {
    Path list = course.resolve("coursekit/workshop/src/main/resources" + ReleasedFiles.LIST);
    var lines = new TreeSet<>(Texts.read(list).lines().toList());
    for (String path : new TestShell(release).git("ls-files").lines().toList()) {
      if (path.matches(STUDENTS_FILE)) {
        String text = Texts.read(release.resolve(path));
        lines.add(ReleasedFiles.fingerprint(text));
        OwnChecks.of(text).forEach(check -> lines.add(ReleasedFiles.fingerprint(check)));
      }
    }
    Texts.write(list, String.join("\n", lines) + "\n");
  }

  /// The notes that the list has to explain: those about the code that [Intake] replaces.
  public static List<String> notesOfIntake(Map<String, String> files, StarterTree tree) {
    return Handed.of(files, tree).notes();
  }
}
