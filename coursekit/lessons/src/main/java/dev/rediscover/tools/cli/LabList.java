package dev.rediscover.tools.cli;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.tools.cli.Labs.Lab;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Lists the labs of one week or track, with the descriptions in `labs.txt`.
@NullMarked
final class LabList {
  private static final String NO_EXERCISE = "-";

  /// @param exercise such as `1.4`, or `week1` for that week's wrap-up
  record Entry(String name, String exercise, String description) {
    String row() {
      String place = exercise.startsWith("week") ? "wrap-up" : exercise.replace(NO_EXERCISE, "");
      return "  " + Layout.padded(name, 22) + Layout.padded(place, 9) + description;
    }
  }

  private LabList() {}

  /// The labs of the target's week, or of its module if it has no week of the guided track.
  static List<String> of(Catalog catalog, Map<String, Lab> labs, Target target) {
    int week = target.isProject() ? 0 : Math.max(target.week(), Catalog.weekIn(target.exercise()));
    var lines = new ArrayList<String>();
    lines.add("Labs of " + (week == 0 ? catalog.name(target.module()) : "week " + week) + ":");
    var entries = new ArrayList<>(described());
    labs.forEach((name, lab) -> {
      if (entries.stream().noneMatch(entry -> entry.name().equals(name))) {
        // A design's lab has the title of its page. Any other is a program of the learner's.
        var page = catalog.lesson(target.module()).sections().get(name);
        entries.add(new Entry(name, NO_EXERCISE, page == null ? lab.className() : page.title()));
      }
    });
    for (Entry entry : entries) {
      Lab lab = labs.get(entry.name());
      int ownWeek = Catalog.weekIn(entry.exercise());
      if (lab != null
          && (lab.module().equals(target.module()) || entry.name().equals("connect"))
          && (week == 0 || ownWeek == 0 || ownWeek == week)) {
        lines.add(entry.row());
      }
    }
    lines.add("");
    lines.add("To run one: " + CourseCommand.of("lab", "NAME"));
    lines.add("To list another week: " + CourseCommand.of("lab", "weekN"));
    return lines;
  }

  static List<Entry> described() {
    return FileBytes.resourceLines(LabList.class, "labs.txt")
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.split(" +", 3))
        .map(columns -> new Entry(columns[0], columns[1], columns[2]))
        .toList();
  }
}
