package dev.rediscover.project.proof;

import module java.base;

/// The lines that differ between two versions of a program, apart from blank lines and indentation.
final class SourceDiff {
  private SourceDiff() {}

  /// For each changed file, a heading, and its removed and added lines in their order.
  ///
  /// @param before the text of each file, by its path
  static List<String> between(String what, Map<String, String> before, Map<String, String> after) {
    var paths = new TreeSet<>(before.keySet());
    paths.addAll(after.keySet());
    var lines = new ArrayList<String>();
    for (String path : paths) {
      List<String> changes = changes(linesOf(before, path), linesOf(after, path));
      if (!changes.isEmpty()) {
        lines.add(what + " in " + Path.of(path).getFileName() + ":");
        lines.addAll(changes);
      }
    }
    return lines;
  }

  private static List<String> linesOf(Map<String, String> files, String path) {
    return files
        .getOrDefault(path, "")
        .lines()
        .map(String::strip)
        .filter(l -> !l.isEmpty())
        .toList();
  }

  /// The lines outside a longest common subsequence.
  private static List<String> changes(List<String> old, List<String> now) {
    int[][] common = new int[old.size() + 1][now.size() + 1];
    for (int i = old.size() - 1; i >= 0; i--) {
      for (int j = now.size() - 1; j >= 0; j--) {
        boolean isSame = old.get(i).equals(now.get(j));
        common[i][j] =
            isSame ? common[i + 1][j + 1] + 1 : Math.max(common[i + 1][j], common[i][j + 1]);
      }
    }
    var changes = new ArrayList<String>();
    for (int i = 0, j = 0; i < old.size() || j < now.size(); ) {
      if (i < old.size() && j < now.size() && old.get(i).equals(now.get(j))) {
        i++;
        j++;
      } else if (j == now.size() || (i < old.size() && common[i + 1][j] >= common[i][j + 1])) {
        changes.add("- " + old.get(i++));
      } else {
        changes.add("+ " + now.get(j++));
      }
    }
    return changes;
  }
}
