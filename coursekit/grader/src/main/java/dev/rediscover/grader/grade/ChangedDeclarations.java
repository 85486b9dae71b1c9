package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.Texts;
import dev.rediscover.tools.source.SourceMembers;
import dev.rediscover.tools.source.SourceMembers.Member;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Traces a link error to a declaration that the student removed or changed. A file that is as in
/// the starter has none, so a link error there is the course's fault.
@NullMarked
final class ChangedDeclarations {
  /// The JVM's ways to name a method or a field.
  private static final List<Pattern> MEMBERS =
      List.of(
          Pattern.compile("(?<owner>[\\w$.]+)\\.(?<name>[\\w$]+|<init>)(?<types>\\([^)]*\\))"),
          Pattern.compile("Class (?<owner>\\S+) does not have .* (?<name>[\\w$]+)'(?<types>)"),
          Pattern.compile("field (?<owner>[\\w$.]+)\\.(?<name>[\\w$]+)(?<types>)"));

  private static final Pattern TYPE = Pattern.compile("[\\w$./]+");

  private final Map<String, String> changed;
  private final Map<String, String> starter;

  /// Both maps hold texts by their path under the source root.
  ChangedDeclarations(Map<String, String> files, Map<String, String> starter) {
    this.starter = starter;
    changed = new TreeMap<>(files);
    changed
        .entrySet()
        .removeIf(file ->
            file.getValue().strip().equals(starter.getOrDefault(file.getKey(), "").strip()));
  }

  /// The declaration, such as `Dict.find(Slice)`, or nothing if the student is not at fault.
  Optional<String> behind(String linkError) {
    for (Pattern pattern : MEMBERS) {
      Matcher found = pattern.matcher(linkError.lines().findFirst().orElse(""));
      if (found.find()) {
        return member(found.group("owner"), found.group("name"), simple(found.group("types")));
      }
    }
    return TYPE.matcher(linkError)
        .results()
        .map(MatchResult::group)
        .filter(type -> changed.containsKey(pathOf(type)))
        .findFirst()
        .map(ChangedDeclarations::simple);
  }

  /// The JVM names the class through which a member was used, which may have inherited it.
  private Optional<String> member(String owner, String name, String types) {
    Optional<String> own =
        Optional.of(simple(owner)).filter(_ -> changed.containsKey(pathOf(owner)));
    if (name.equals("<init>")) {
      return own.map(type -> "the constructor " + type + types);
    }
    return changed.keySet().stream()
        .sorted(Comparator.comparing(path -> !path.equals(pathOf(owner))))
        .filter(path -> hasLost(path, name))
        .findFirst()
        .filter(path -> !path.equals(pathOf(owner)))
        .map(path -> Texts.fileName(path).replace(".java", ""))
        .or(() -> own)
        .map(type -> type + "." + name + types);
  }

  /// Whether a submitted file lacks the starter's declaration of a member with this name.
  private boolean hasLost(String path, String name) {
    String given = starter.getOrDefault(path, "");
    String text = changed.getOrDefault(path, "").replaceAll("\\s", "");
    return given.contains(name)
        && SourceMembers.of(given).stream()
            .filter(member -> member.name().equals(name))
            .anyMatch(member -> !text.contains(header(given, member)));
  }

  private static String header(String text, Member member) {
    return text.substring(member.from(), member.to()).replaceAll("(?s)[{=;].*|\\s", "");
  }

  private static String pathOf(String type) {
    return type.replaceFirst("\\$.*", "").replace('.', '/') + ".java";
  }

  /// Drops the packages.
  private static String simple(String types) {
    return types.replaceAll("\\b[a-z]\\w*[./]", "").replace('$', '.');
  }
}
