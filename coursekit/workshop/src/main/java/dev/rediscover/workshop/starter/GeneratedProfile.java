package dev.rediscover.workshop.starter;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.SourcePaths;
import dev.rediscover.lessons.inspection.Inspector;
import dev.rediscover.lessons.inspection.ReferenceProfile;
import java.lang.classfile.ClassFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/// The file with a module's [ReferenceProfile], from which the board applies the grader's rules.
@NullMarked
public record GeneratedProfile(CourseModule module) {
  public Path file() {
    Path resources = module.root().resolve("coursekit/testkit/src/main/resources");
    return resources.resolve(ReferenceProfile.resource(module.folderName()));
  }

  /// Whether the module is graded, and the file differs from its compiled reference.
  public boolean isStale() {
    return module.hasTestList()
        && !module.isDesign()
        && Files.isDirectory(classes())
        && !(Files.exists(file()) && Texts.read(file()).equals(text()));
  }

  /// Returns the number of files that changed.
  int write() {
    if (!isStale()) {
      return 0;
    }
    Texts.write(file(), text());
    return 1;
  }

  private Path classes() {
    return module.classes().resolve(module.isProject() ? Inspector.RAFT_PACKAGE : "");
  }

  private String text() {
    return Inspector.profileText(
        SourcePaths.classesIn(classes()).values().stream().map(ClassFile.of()::parse).toList());
  }
}
