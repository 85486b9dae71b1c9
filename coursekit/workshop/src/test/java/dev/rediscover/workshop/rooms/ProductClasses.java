package dev.rediscover.workshop.rooms;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.lessons.io.FileBytes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The bytecode of the reference solutions and the server, read once for all architecture tests.
final class ProductClasses {
  static final JavaClasses ALL = new ClassFileImporter().importPaths(folders());

  private ProductClasses() {}

  private static List<Path> folders() {
    Path root = Repository.root();
    return Stream.concat(
            FileBytes.list(root.resolve("solutions")).stream()
                .filter(each -> each.getFileName().toString().startsWith("week")),
            Stream.of("coursekit/raft", "plugin-api", "final").map(root::resolve))
        .map(module -> module.resolve("target/classes"))
        .filter(Files::isDirectory)
        .toList();
  }
}
