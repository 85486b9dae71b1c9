package dev.rediscover.tools.update;

import dev.rediscover.tools.history.Tree;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Finds the learner's files that cannot stay in a module from which the course removes classes:
/// their versions of those classes, and their own classes and tests that need one, directly or not.
final class OrphanedFiles {
  private static final Pattern NO_CODE =
      Pattern.compile("//.*|/\\*(?s:.*?)\\*/|'\\\\?.'|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"");

  private OrphanedFiles() {}

  /// @param merge the update's commit, whose parents are the learner's and the course's
  /// @param edited the module's sources that the learner has changed or added
  /// @param deleted the module's sources that the course has deleted
  static Set<String> find(
      WorkingCopy clone, String merge, List<String> edited, List<String> deleted) {
    Tree course = Tree.of(clone, merge + "^2");
    var codeByPath = new HashMap<String, String>();
    for (String path : edited.stream().filter(path -> !has(course, path)).toList()) {
      codeByPath.put(path, NO_CODE.matcher(clone.show(merge + "^1:" + path)).replaceAll(" "));
    }
    var orphans = new TreeSet<String>();
    var removed = new ArrayDeque<>(deleted.stream().filter(path -> !has(course, path)).toList());
    while (!removed.isEmpty()) {
      String type = className(removed.remove());
      codeByPath.forEach((path, code) -> {
        if (needs(className(path), code, type) && orphans.add(path)) {
          removed.add(path);
        }
      });
    }
    return orphans;
  }

  private static boolean has(Tree course, String path) {
    return course.has(MovedSource.given(path)) || course.has(MovedSource.copy(path));
  }

  private static String className(String path) {
    return path.replaceAll("^.*?/java/|\\.java$", "").replace('/', '.');
  }

  /// Whether the class `user` is `type`, or names it in its code.
  private static boolean needs(String user, String code, String type) {
    String home = type.substring(0, type.lastIndexOf('.') + 1);
    String name = Pattern.quote(type.substring(home.length()));
    boolean isInScope =
        (user.matches(Pattern.quote(home) + "[^.]+") || code.contains(home + "*"))
            && !hasWord(code, "(class|record|enum|interface)\\s+" + name)
            && !hasWord(code, "import\\s+[\\w.]+\\." + name);
    return user.equals(type)
        || hasWord(code, Pattern.quote(type))
        || (isInScope && hasWord(code, name));
  }

  private static boolean hasWord(String code, String pattern) {
    return Pattern.compile("(?<![\\w.])" + pattern + "\\b").matcher(code).find();
  }
}
