package dev.rediscover.lessons;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The checks that each release added to an existing exercise, tightened or removed.
///
/// @param releases oldest first; the last one is this version of the course
@NullMarked
public record CheckHistory(List<Release> releases, List<Mark> marks) {
  /// The list's path in the repository.
  public static final String FILE =
      "coursekit/testkit/src/main/resources/dev/rediscover/lessons/check-history.txt";

  /// A regular expression for the number of a release.
  static final String VERSION = "\\d{1,4}(?:\\.\\d{1,4})*";

  /// Orders the numbers of releases, so that 1.9.0 comes before 1.10.0.
  public static final Comparator<String> OLDEST_FIRST =
      Comparator.comparing(
          version -> Arrays.stream(version.split("\\.", -1)).mapToInt(Integer::parseInt).toArray(),
          Arrays::compare);

  /// The history of this version of the course.
  public static final CheckHistory COURSE =
      parse(FileBytes.resourceLines(CheckHistory.class, "check-history.txt").toList());

  /// @param commit empty until the next release is begun
  public record Release(String version, String commit) {}

  /// What a release did to a check.
  public enum Change {
    ADDED,
    TIGHTENED,
    REMOVED
  }

  /// @param test the class without its package, and the method: `DictTest#find`
  public record Mark(String release, Change change, String exercise, String test) {}

  /// Parses the lines of a [#FILE].
  ///
  /// @throws IllegalArgumentException if a line is malformed
  public static CheckHistory parse(List<String> lines) {
    var releases = new ArrayList<Release>();
    var marks = new ArrayList<Mark>();
    for (String line : lines.stream().map(String::strip).toList()) {
      String[] words = line.split(" ", -1);
      if (words.length == 3 && !releases.isEmpty() && words[2].contains("#")) {
        Change change = Change.valueOf(words[0].toUpperCase(Locale.ROOT));
        marks.add(new Mark(releases.getLast().version(), change, words[1], words[2]));
      } else if (line.matches("release " + VERSION + "( \\w+)?")) {
        releases.add(new Release(words[1], words.length == 3 ? words[2] : ""));
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        throw new IllegalArgumentException(
            FILE + ": expected a line such as `added 1.1 DictTest#find`, but found " + line);
      }
    }
    return new CheckHistory(List.copyOf(releases), List.copyOf(marks));
  }

  /// The release with this number, if there is one.
  public Optional<Release> find(String version) {
    return releases.stream().filter(release -> release.version().equals(version)).findAny();
  }

  /// The number of the first release.
  public String first() {
    return releases.getFirst().version();
  }

  /// The number of this version of the course.
  public String current() {
    return releases.getLast().version();
  }
}
