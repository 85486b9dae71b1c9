package dev.rediscover.lessons.project;

import dev.rediscover.lessons.io.FileBytes;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Tells the sources of a server in another language from what its build and its runs produce.
@NullMarked
public final class ServerFiles {
  private static final Pattern OUTPUT_FOLDER =
      Pattern.compile("target|node_modules|__pycache__|\\.?venv|\\.git");

  /// Programs have no extension, except on Windows. A dot or a tilde marks an editor's files.
  private static final Pattern NO_SOURCE =
      Pattern.compile("[^.]*|[.#].*|.*~|.*\\.(exe|pdb|o|obj|class|jar|log|rdb|aof|tmp)");

  private ServerFiles() {}

  /// Whether a folder with this name holds build output or downloaded dependencies.
  public static boolean isOutputFolder(String name) {
    return OUTPUT_FOLDER.matcher(name).matches();
  }

  /// The files whose change calls for a new test run, in order.
  public static List<Path> sources(Path directory) {
    var files = new ArrayList<Path>();
    collect(directory.toFile(), files);
    files.sort(null);
    return List.copyOf(files);
  }

  private static void collect(File folder, List<Path> into) {
    File[] children = folder.listFiles();
    for (File child : children == null ? new File[0] : children) {
      String name = child.getName();
      if (child.isFile()
          && !NO_SOURCE.matcher(name).matches()
          && !FileBytes.isMetadata(child.toPath())) {
        into.add(child.toPath());
      } else if (child.isDirectory()
          && !name.startsWith(".")
          && !isOutputFolder(name)
          && !Files.isSymbolicLink(child.toPath())) {
        collect(child, into);
      }
    }
  }
}
