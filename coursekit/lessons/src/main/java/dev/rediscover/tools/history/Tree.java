package dev.rediscover.tools.history;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// The files of a commit. Modes are ignored, because a copy often loses its executable bits.
///
/// @param blobs the hash of each file by its path
public record Tree(Map<String, String> blobs) {
  public static Tree of(GitPipe git, String commit) {
    var blobs = new HashMap<String, String>();
    for (String entry : git.list("ls-tree", "-r", "-z", commit)) {
      String[] fields = entry.split("[ \t]", 4);
      blobs.put(fields[3], fields[2]);
    }
    return new Tree(blobs);
  }

  public boolean has(String path) {
    return blobs.containsKey(path);
  }

  /// The hash of a file, or an empty string if there is none.
  public String blob(String path) {
    return blobs.getOrDefault(path, "");
  }

  /// The paths that were added, removed or modified, in order.
  public Set<String> differences(Tree other) {
    var paths = new TreeSet<>(blobs.keySet());
    paths.addAll(other.blobs.keySet());
    paths.removeIf(path -> blob(path).equals(other.blob(path)));
    return paths;
  }
}
