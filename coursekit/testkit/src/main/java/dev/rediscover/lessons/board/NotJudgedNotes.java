package dev.rediscover.lessons.board;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Says why checks were not judged, and what to do. Checks with the same reason share one note.
@NullMarked
final class NotJudgedNotes {
  private static final String RETRY = "this is not a failure; test again when the machine is idle";

  private NotJudgedNotes() {}

  static List<String> of(RunResult run) {
    var lines = new ArrayList<String>();
    run.checks()
        .filter(check -> check.outcome() == Outcome.NOT_JUDGED)
        .collect(
            Collectors.groupingBy(CheckResult::reason, LinkedHashMap::new, Collectors.toList()))
        .forEach((message, checks) -> {
          String which =
              checks.size() == 1 ? checks.getFirst().testName() : checks.size() + " checks";
          String[] reasonAndRemedy = message.split("\n", 2);
          lines.add("? not judged: " + which);
          lines.add(Layout.row("why", reasonAndRemedy[0]));
          lines.add(Layout.row("fix", reasonAndRemedy.length > 1 ? reasonAndRemedy[1] : RETRY));
        });
    return lines;
  }
}
