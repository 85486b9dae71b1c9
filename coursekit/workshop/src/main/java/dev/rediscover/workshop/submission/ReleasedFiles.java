package dev.rediscover.workshop.submission;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rediscover.lessons.FileBytes;
import dev.rediscover.lessons.Fingerprint;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Recognizes the starters, given files, tests and POMs of earlier releases, which a student who
/// never updated still has. It uses a list, because an autograder lacks the course's history.
@NullMarked
public final class ReleasedFiles {
  /// The resource with one [#fingerprint] per line. `begin-cycle` adds each release to it.
  public static final String LIST = "/released-files.txt";

  private static final int DIGITS = 12;
  private static final Set<String> KNOWN =
      new String(FileBytes.resource(ReleasedFiles.class, LIST).orElseThrow(), UTF_8)
          .lines()
          .collect(Collectors.toSet());

  private ReleasedFiles() {}

  /// Whether a release had this file, or this method among its [OwnChecks].
  public static boolean has(String text) {
    return KNOWN.contains(fingerprint(text));
  }

  /// Omits the hashes of the predictions' answers, because each cohort has its own.
  static String fingerprint(String text) {
    String shared = plain(text).replaceAll("\\.is\\(\"\\p{XDigit}{16}\"\\)", "");
    return Fingerprint.ofText(shared).substring(0, DIGITS);
  }

  /// A text without its line endings and the parent POM, whose version changes with each release.
  static String plain(String text) {
    return text.replace("\r", "").replaceFirst("(?s)<parent>.*?</parent>", "").strip();
  }
}
