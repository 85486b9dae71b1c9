package dev.rediscover.tools.serve;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import org.jspecify.annotations.NullMarked;

/// The built server of `./serve`.
///
/// @param libraries its class path, which includes the reference of each week
@NullMarked
public record ReferenceServer(Path jar, List<Path> libraries) {
  /// Reads the manifest, because `lib` may also hold the jars of earlier builds.
  public static ReferenceServer in(Path root) throws IOException {
    Path jar = root.resolve("final/target/rediscover.jar");
    try (var file = new JarFile(jar.toFile())) {
      String path = file.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      var libraries = new ArrayList<Path>();
      for (String entry : path.split(" ", -1)) {
        libraries.add(jar.resolveSibling(entry));
      }
      return new ReferenceServer(jar, libraries);
    }
  }

  /// The reference classes of the weeks whose folder name begins with a prefix.
  ClassSet weeks(String prefix) throws IOException {
    var classes = new ClassSet();
    for (Path library : libraries) {
      if (String.valueOf(library.getFileName()).startsWith("solution-" + prefix)) {
        classes.addAll(ClassSet.read(library));
      }
    }
    return classes;
  }
}
