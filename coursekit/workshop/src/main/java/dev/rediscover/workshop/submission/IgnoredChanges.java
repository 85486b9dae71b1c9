package dev.rediscover.workshop.submission;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The notes about submitted code that the grader replaces by the course's.
@NullMarked
public final class IgnoredChanges {
  private static final Pattern NOTE =
      Pattern.compile("changes to (checkInvariants in )?(\\S+) are ignored: .*");

  private IgnoredChanges() {}

  static String inFile(String path, String why) {
    return "changes to " + path + " are ignored: " + why;
  }

  static String inChecks(String path) {
    return inFile("checkInvariants in " + path, "the tests depend on it");
  }

  /// Whether a note is about code that an earlier release gave to the student. The reports decide
  /// this, because saved results have such notes too.
  ///
  /// @param files the submitted texts by path
  /// @param starter the course's texts by the same paths
  public static boolean isAboutRelease(
      String note, Map<String, String> files, Map<String, String> starter) {
    Matcher parts = NOTE.matcher(note);
    if (!parts.matches()) {
      return false;
    }
    String text = files.getOrDefault(parts.group(2), "");
    return parts.group(1) == null
        ? ReleasedFiles.has(text)
        : OwnChecks.areReleased(starter.getOrDefault(parts.group(2), ""), text);
  }
}
