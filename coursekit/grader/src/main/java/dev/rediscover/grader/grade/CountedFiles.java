package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.StarterTree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Assembles the code for which a submission got its points, which may come from several versions.
///
/// @param latest the submitted texts by path
/// @param earned the version that counted for each exercise with points
@NullMarked
record CountedFiles(Map<String, String> latest, Map<String, Map<String, String>> earned) {
  /// The submission with each exercise's files from the version that counted. There is more than
  /// one result only if a file earned points in several versions.
  List<Map<String, String>> variants(StarterTree tree) {
    var byVersion = new LinkedHashMap<Map<String, String>, Map<String, String>>();
    earned.forEach((id, version) ->
        byVersion
            .computeIfAbsent(version, _ -> new TreeMap<>())
            .putAll(filesOf(id, version, tree)));
    if (byVersion.isEmpty()) {
      return List.of(latest);
    }
    var all = new TreeMap<String, String>();
    byVersion.keySet().forEach(all::putAll);
    byVersion.values().forEach(all::putAll);
    return byVersion.values().stream().map(own -> overlay(all, own)).distinct().toList();
  }

  /// The files with the exercise's placeholders, and the student's own. A stage may use any file.
  private static Map<String, String> filesOf(
      String id, Map<String, String> version, StarterTree tree) {
    var files = new TreeMap<>(version);
    if (tree.exercises().containsKey(id)) {
      tree.sources()
          .forEach((path, source) -> {
            if (!source.exercises().contains(id)) {
              files.remove(path.replaceFirst("^java/", ""));
            }
          });
    }
    return files;
  }

  private static Map<String, String> overlay(Map<String, String> all, Map<String, String> own) {
    var files = new TreeMap<>(all);
    files.putAll(own);
    return files;
  }
}
