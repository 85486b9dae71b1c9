package dev.rediscover.lessons.progress;

import dev.rediscover.lessons.progress.MemberTokens.MemberKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds the code that an exercise depends on beyond [ExerciseFile#withHelpers]: the classes that
/// the learner has added, in any file, and the statements that set up the learner's fields.
@NullMarked
final class IndirectHelpers {
  private record Member(MemberKey key, String code) {
    /// An instance method may run without being named, as `compareTo` does.
    boolean needsName() {
      return code.matches("(\\w+ )*static (?!\\{)(?s:.*)")
          && !key.equals(MemberKey.declarationOf(key.type()));
    }
  }

  private final ExerciseFile file;
  private final Set<String> starterTypes;
  private final String staticImports;
  private final List<Member> candidates = new ArrayList<>();

  /// @param addedFiles the texts of the files that the learner has added to the module
  IndirectHelpers(ExerciseFile file, List<String> addedFiles) {
    this.file = file;
    starterTypes =
        file.starter().keySet().stream().map(MemberKey::type).collect(Collectors.toSet());
    List<String> texts = Stream.concat(Stream.of(file.text()), addedFiles.stream()).toList();
    staticImports =
        texts.stream()
            .flatMap(String::lines)
            .filter(line -> line.startsWith("import static "))
            .collect(Collectors.joining())
            .replace('.', ' ');
    for (String text : texts) {
      for (Map.Entry<MemberKey, String> member : MemberTokens.withDeclarations(text).entrySet()) {
        if (!file.isExercise(member.getKey())) {
          candidates.add(new Member(member.getKey(), member.getValue()));
        }
      }
    }
  }

  /// All that some code reaches, without that code itself.
  List<String> of(List<String> direct) {
    var reached = new ArrayList<>(direct);
    List<String> more;
    do {
      String code = " " + String.join(" ", reached) + " ";
      more =
          candidates.stream()
              .flatMap(member -> usedParts(member, code))
              .filter(part -> !reached.contains(part))
              .toList();
    } while (reached.addAll(more));
    return reached.subList(direct.size(), reached.size());
  }

  private Stream<String> usedParts(Member member, String code) {
    MemberKey key = member.key();
    if (!starterTypes.contains(key.type())) {
      String type = " " + key.type() + " ";
      boolean isNamed = code.contains(type) || staticImports.contains(type);
      boolean isUsed = isNamed && (!member.needsName() || key.isUsedIn(code));
      return isUsed ? Stream.of(member.code()) : Stream.empty();
    }
    boolean isGiven = file.starter().containsKey(key);
    if (!isGiven && file.mine().containsKey(key) && key.isUsedIn(code)) {
      return Stream.of(member.code());
    }
    boolean isInitializer = key.name().equals(key.type()) || key.name().matches("static|");
    if (!file.isChanged(key) || !(isGiven || isInitializer)) {
      return Stream.empty();
    }
    List<MemberKey> fields =
        file.mine().keySet().stream()
            .filter(field -> field.commas() < 0 && !file.starter().containsKey(field))
            .filter(field -> field.isUsedIn(code))
            .toList();
    return Stream.of(member.code().split("(?<=[;{}]) ", -1))
        .filter(statement -> fields.stream().anyMatch(field -> field.isUsedIn(" " + statement)));
  }
}
