package dev.rediscover.tools.update;

import dev.rediscover.tools.source.MemoryCompiler;
import dev.rediscover.tools.source.SourceMembers;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Finds the members of the learner's classes that do not compile after an update.
public final class BrokenMembers {
  private static final Pattern LIBRARY_IMPORT =
      Pattern.compile("(?m)^import (org|io|com|redis)\\.");

  private BrokenMembers() {}

  /// Their names, such as `Dict.find`, given the text of each source by its path.
  public static Set<String> in(Map<String, String> sources) {
    if (sources.isEmpty()) {
      return new TreeSet<>();
    }
    var errorLines = new TreeMap<String, Set<Integer>>();
    var compiler = new MemoryCompiler(List.of("-XDshould-stop.ifError=FLOW", "-Xmaxerrs", "9999"));
    for (var error : compiler.compile(sources, List.of()).errors()) {
      if (error.getSource() != null) {
        errorLines
            .computeIfAbsent(error.getSource().getName().substring(1), _ -> new TreeSet<>())
            .add((int) error.getLineNumber());
      }
    }
    var broken = new TreeSet<String>();
    for (var file : errorLines.entrySet()) {
      String text = sources.get(file.getKey());
      // No library is on the class path here, so a file that needs one cannot be judged.
      if (text != null && !LIBRARY_IMPORT.matcher(text).find()) {
        SourceMembers.of(text).stream()
            .filter(member -> file.getValue().stream().anyMatch(member::holds))
            .forEach(member -> broken.add(member.title()));
      }
    }
    return broken;
  }
}
