package dev.rediscover.lessons.desk;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The released form of a workspace, which the entry points of this package take.
@NullMarked
public record Workspace(
    Path root, Path module, List<Path> libraries, Map<String, String> properties) {
  public Workspace {
    root = root.toAbsolutePath().normalize();
    module = module.toAbsolutePath().normalize();
    libraries = libraries.stream().map(path -> path.toAbsolutePath().normalize()).toList();
  }

  dev.rediscover.lessons.workspace.Workspace internal() {
    return new dev.rediscover.lessons.workspace.Workspace(root, module, libraries, properties);
  }
}
