package dev.rediscover.workshop.hunt;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.mutant.Mutant;
import dev.rediscover.grader.mutant.MutantFile;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.Fingerprint;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.lessons.question.HuntPack;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The bug hunts of a module: the wrong solutions of its lists that have a line `hunt:`.
///
/// @param module the module
/// @param mutants the wrong solutions of each hunt, by the id of its exercise; the first is the one that
///     learners without a cohort look for
public record Hunts(CourseModule module, Map<String, List<Mutant>> mutants) {
  /// What learners write for the questions. It isn't packed: their tests are in it, and ours too.
  private static final String QUESTIONS = "dev/rediscover/(hunt|prediction)/.*";

  /// Reads the module's lists.
  public static Hunts of(CourseModule module) {
    var mutants = new TreeMap<String, List<Mutant>>();
    for (Mutant mutant : MutantFile.of(module).mutants()) {
      if (!mutant.hunt().isEmpty()) {
        mutants.computeIfAbsent(mutant.hunt(), _ -> new ArrayList<>()).add(mutant);
      }
    }
    return new Hunts(module, mutants);
  }

  /// Where the pack is kept.
  public Path file() {
    return module
        .root()
        .resolve("coursekit/testkit/src/main/resources/dev/rediscover/lessons/question")
        .resolve(HuntPack.resource(module.firstWeek()));
  }

  /// The pack as it's kept, or nothing.
  public Optional<HuntPack> kept() {
    if (!Files.exists(file())) {
      return Optional.empty();
    }
    var in = new ByteArrayInputStream(FileBytes.read(file()));
    return Optional.of(Unchecked.get(() -> HuntPack.read(in)));
  }

  /// The fingerprint of what the pack is made from: code and changes, but not the comments.
  public String sources() {
    var all = new StringBuilder();
    solution(module)
        .forEach((path, text) -> all.append(path).append('\n').append(withoutComments(text)));
    mutants.forEach(
        (id, ofIt) -> ofIt.forEach(mutant -> all.append(id).append(mutant.edits()).append('\n')));
    return Fingerprint.ofText(all.toString());
  }

  private static String withoutComments(String text) {
    return String.join(
        "\n",
        text.lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.startsWith("//"))
            .toList());
  }

  static Map<String, String> solution(CourseModule of) {
    Map<String, String> texts = Texts.read(of.solutionSources());
    texts.keySet().removeIf(path -> path.matches(QUESTIONS));
    return texts;
  }

  /// Writes the pack anew if its sources have changed.
  ///
  /// @return whether they had
  public boolean write() {
    if (mutants.isEmpty() || kept().map(HuntPack::madeFrom).equals(Optional.of(sources()))) {
      return false;
    }
    FileBytes.write(file(), Unchecked.get(() -> Packer.pack(this)).toBytes());
    return true;
  }
}
