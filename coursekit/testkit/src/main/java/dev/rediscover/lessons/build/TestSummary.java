package dev.rediscover.lessons.build;

import dev.rediscover.lessons.fixture.RealRedis;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/// The summary at the end of a build of all modules, read from Surefire's reports.
///
/// Thread: main.
@NullMarked
public final class TestSummary {
  /// A skipped test's reason names the program that it lacks, and possibly a version.
  private static final Pattern REDIS_PROGRAM =
      Pattern.compile("(redis|valkey)-(?:server|cli|benchmark)(?: (\\d+\\.\\d+))?");

  private final List<String> failed = new ArrayList<>();
  private final List<String> flaky = new ArrayList<>();
  private final Map<String, Integer> skippedByReason = new TreeMap<>();
  private final Set<String> missingReleases = new TreeSet<>();
  private int skippedForRedis;
  private int passed;

  /// Prints the summary, and exits with status 1 if no test ran.
  ///
  /// @param args the tier, the build's start in epoch milliseconds, then each build directory
  public static void main(String[] args) throws IOException {
    TestSummary summary = new TestSummary();
    for (int i = 2; i < args.length; i++) {
      summary.addReports(new File(args[i], "surefire-reports"), Long.parseLong(args[1]));
    }
    System.out.print(summary.text(args[0]));
    System.exit(summary.passed + summary.failed.size() == 0 ? 1 : 0);
  }

  /// Adds the reports that were written since a time. Older ones are from an earlier build.
  void addReports(File folder, long sinceMillis) throws IOException {
    File[] reports = folder.listFiles((_, name) -> name.matches("TEST-.*\\.xml"));
    for (File report : reports == null ? new File[0] : reports) {
      if (report.lastModified() >= sinceMillis) {
        addReport(report);
      }
    }
  }

  private void addReport(File report) throws IOException {
    NodeList cases;
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
      cases = factory.newDocumentBuilder().parse(report).getElementsByTagName("testcase");
    } catch (SAXException | ParserConfigurationException unreadable) {
      failed.add(report.getName() + ": the report is unreadable");
      return;
    }
    for (int i = 0; i < cases.getLength(); i++) {
      add((Element) cases.item(i));
    }
  }

  private void add(Element test) {
    String name = test.getAttribute("classname") + "#" + test.getAttribute("name");
    Element skipped = child(test, "skipped");
    if (child(test, "failure") != null || child(test, "error") != null) {
      failed.add(name);
    } else if (skipped != null) {
      addSkipped(reason(skipped));
    } else {
      passed++;
      if (child(test, "flakyFailure") != null || child(test, "flakyError") != null) {
        flaky.add(name);
      }
    }
  }

  private void addSkipped(String reason) {
    Matcher program = REDIS_PROGRAM.matcher(reason);
    if (program.find()) {
      String name = program.group(1).equals("redis") ? "Redis " : "Valkey ";
      missingReleases.add(name + Objects.requireNonNullElse(program.group(2), RealRedis.VERSION));
      skippedForRedis++;
    } else {
      skippedByReason.merge(reason, 1, Integer::sum);
    }
  }

  private static @Nullable Element child(Element test, String tag) {
    return (Element) test.getElementsByTagName(tag).item(0);
  }

  /// A failed assumption has its reason in a stack trace instead of the message.
  private static String reason(Element skipped) {
    String message = skipped.getAttribute("message");
    return (message.isBlank() ? skipped.getTextContent() : message)
        .strip()
        .lines()
        .findFirst()
        .map(line -> line.replaceFirst("^([\\w.]+Exception: )?(Assumption failed: )?", ""))
        .orElse("no reason given");
  }

  String text(String tier) {
    StringBuilder text = new StringBuilder();
    failed.stream().sorted().forEach(name -> text.append("failed: " + name + "\n"));
    flaky.stream().sorted().forEach(name -> text.append("flaky: " + name + "\n"));
    skippedByReason.forEach(
        (reason, count) -> text.append("skipped " + count + ": " + reason + "\n"));
    if (skippedForRedis > 0) {
      text.append("skipped " + skippedForRedis + ": to run them, install ");
      text.append(String.join(", ", missingReleases));
      // A handout lacks the page, and its tests need only the release on the PATH.
      boolean needsOnlyPath = missingReleases.equals(Set.of("Redis " + RealRedis.VERSION));
      text.append(needsOnlyPath ? "\n" : " (see docs/testing.md)\n");
    }
    text.append("The tests' output is in each module's target/surefire-reports.\n");
    if (tier.equals("fast")) {
      text.append("Left out: the slow tests, and all but a smoke test of each course tool.\n");
      text.append("To include them: mvn verify -Pfull\n");
    }
    int skipped = skippedByReason.values().stream().reduce(skippedForRedis, Integer::sum);
    return text + (passed + " passed, " + failed.size() + " failed, " + skipped + " skipped\n");
  }
}
