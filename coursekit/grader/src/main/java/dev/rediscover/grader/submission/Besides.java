package dev.rediscover.grader.submission;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.submission.Contents.Item;
import dev.rediscover.lessons.io.TextDecoder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// What lies beside a submission's sources and doesn't count, though its author may think so: tests that they
/// changed, libraries in a pom, sources in another language.
final class Besides {
  private static final Pattern OTHER_LANGUAGE = Pattern.compile(".*\\.(kts?|scala|groovy|clj)");

  private Besides() {}

  /// A sentence for each kind.
  ///
  /// @param root the folder of the sources: see [SourceFinder#root()]
  static List<String> of(Contents contents, String root, CourseModule module) throws IOException {
    var notes = new ArrayList<String>();
    String home = root.substring(0, root.length() - SourceFinder.MAIN.length());
    var tests = new ArrayList<String>();
    for (Map.Entry<String, Path> test : module.testSources().entrySet()) {
      Item theirs = contents.files().get(home + "src/test/java/" + test.getKey());
      if (differs(theirs, test.getValue())) {
        tests.add(Texts.fileName(test.getKey()));
      }
    }
    if (!tests.isEmpty()) {
      notes.add(some(tests) + ": not the course's version, which the grader ran instead.");
    }
    if (differs(contents.files().get(home + "pom.xml"), module.home().resolve("pom.xml"))) {
      notes.add("pom.xml: not the course's version. The grader ignores added dependencies.");
    }
    List<String> foreign =
        contents.files().keySet().stream()
            .filter(path -> path.startsWith(root) && OTHER_LANGUAGE.matcher(path).matches())
            .map(Texts::fileName)
            .toList();
    if (!foreign.isEmpty()) {
      notes.add(some(foreign) + ": not read. Only Java sources count.");
    }
    return notes;
  }

  private static boolean differs(Item theirs, Path ours) throws IOException {
    return theirs != null && !plain(text(theirs)).equals(plain(Texts.read(ours)));
  }

  /// A text without its line endings and the parent POM, whose version changes with each release.
  private static String plain(String text) {
    return text.replace("\r", "").replaceFirst("(?s)<parent>.*?</parent>", "").strip();
  }

  private static String text(Item item) throws IOException {
    return TextDecoder.decode(item.beginning(SourceFinder.FILE_BYTES_MAX));
  }

  private static String some(List<String> names) {
    int shown = Math.min(3, names.size());
    int more = names.size() - shown;
    return String.join(", ", names.subList(0, shown)) + (more == 0 ? "" : " and " + more + " more");
  }
}
