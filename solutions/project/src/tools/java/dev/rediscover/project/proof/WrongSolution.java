package dev.rediscover.project.proof;

import module java.base;

import dev.rediscover.lessons.io.FileBytes;
import java.util.List;

/// An entry of `proof/wrong-solutions`.
///
/// @param file the name of the file that lists it
/// @param caughtBy the stage and the name of the check that it fails
/// @param rule a part of the rule that it violates
/// @param shows a regular expression that the failure screen contains; empty for any screen
record WrongSolution(
    String file,
    String mistake,
    String caughtBy,
    String rule,
    String shows,
    List<SourceTree.Instruction> edits) {

  static List<WrongSolution> all() throws IOException {
    var all = new ArrayList<WrongSolution>();
    for (Path path : FileBytes.list(SourceTree.module().resolve("proof/wrong-solutions"))) {
      String file = String.valueOf(path.getFileName());
      for (var entry : SourceTree.readEntries("wrong-solutions/" + file, "mistake")) {
        List<String> values = entry.stream().map(SourceTree.Instruction::value).toList();
        boolean checksScreen = entry.get(3).name().equals("shows");
        String shows = checksScreen ? values.get(3) : "";
        var edits = entry.subList(checksScreen ? 4 : 3, entry.size());
        all.add(new WrongSolution(file, values.get(0), values.get(1), values.get(2), shows, edits));
      }
    }
    return all;
  }

  static WrongSolution named(String mistake) throws IOException {
    return all().stream().filter(each -> each.mistake.equals(mistake)).findFirst().orElseThrow();
  }

  String stage() {
    return caughtBy.substring(0, caughtBy.indexOf(' '));
  }
}
