package dev.rediscover.workshop.lesson;

import dev.rediscover.grader.course.Problem;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.page.Markdown;
import dev.rediscover.tools.cli.Labs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Checks that the commands in the pages work in bash, zsh, PowerShell and cmd, that the labs
/// they name exist, and that they ask Maven for nothing that `./course` does.
@NullMarked
public final class CommandCheck {
  private static final String SKIPPED = "\\.(?!github$).*|target|node_modules|kept";
  private static final Pattern SPAN = Pattern.compile("`([^`]+)`");
  private static final Pattern DOUBLE_QUOTED = Pattern.compile("(?<!\\S)\"[^\"]*\"(?!\\S)");
  private static final Pattern OPTION = Pattern.compile("(?<!\\S)'?-[DP][a-z]\\S*");
  private static final Pattern NOT_MAVENS =
      Pattern.compile(
          "(?<![^\\s\"'])(-D(watch|blame|doctor|reset|compare|mock|update|lab|bench|race|start)"
              + "|-P(grade|gradescope|handout|starters|course|format|lint|pit|seeds|cohort))"
              + "(?![\\w.])");
  private static final Pattern LAB =
      Pattern.compile("course lab (?:--reference |--layers \\S+ )*([a-z][\\w-]*)");
  private static final Pattern LEARNER_PAGE = Pattern.compile("(week\\d\\d-[^/]+|exercises)/.*");
  private static final Pattern PORTABLE =
      Pattern.compile("(\\./course|\\./serve|mvn|git|redis-[a-z-]+)( +[\\w./:=-][\\w./:=#-]*)* *");

  private CommandCheck() {}

  /// Checks all pages under `root`.
  public static List<Problem> check(Path root) {
    Set<String> labs = Labs.find(root).keySet();
    var problems = new ArrayList<Problem>();
    for (Path page : pagesIn(root)) {
      String name = root.relativize(page).toString().replace('\\', '/');
      problems.addAll(check(name, Texts.read(page), labs));
    }
    return problems;
  }

  static List<Problem> check(String page, String text, Set<String> labs) {
    var problems = new ArrayList<Problem>();
    List<String> lines = text.lines().toList();
    List<String> prose = Markdown.read(text).lines();
    for (int i = 0; i < lines.size(); i++) {
      boolean isBlock = prose.get(i).isEmpty();
      List<String> pieces =
          isBlock
              ? List.of(lines.get(i).strip())
              : SPAN.matcher(lines.get(i)).results().map(span -> span.group(1)).toList();
      for (String code : pieces) {
        for (String fault : faults(code, isBlock, LEARNER_PAGE.matcher(page).matches(), labs)) {
          problems.add(Problem.at(page, i + 1, fault));
        }
        // Maven ignores an unknown property or profile, so such a command would seem to succeed.
        Matcher option = NOT_MAVENS.matcher(code);
        if (option.find() && !page.matches("CHANGELOG\\.md|docs/upgrading\\.md")) {
          problems.add(Problem.at(page, i + 1, "use ./course instead of " + option.group()));
        }
      }
    }
    return problems;
  }

  private static List<String> faults(
      String code, boolean isBlock, boolean isForLearners, Set<String> labs) {
    var faults = new ArrayList<String>();
    String command = code.replaceFirst("^\\$ ", "");
    String unquoted = DOUBLE_QUOTED.matcher(command).replaceAll("quoted");
    if (command.matches("('?-[DP]\\S+ ?)+|(.* )?(mvn|\\./course) .*")) {
      OPTION
          .matcher(unquoted)
          .results()
          .map(MatchResult::group)
          .filter(option -> !option.matches("[\\w/=-]+"))
          .forEach(option -> faults.add("put double quotes around the whole option " + option));
    }
    LAB.matcher(command)
        .results()
        .map(lab -> lab.group(1))
        .filter(lab -> !labs.contains(lab))
        .forEach(lab -> faults.add("there is no lab " + lab));
    boolean isTyped =
        (isBlock && code.startsWith("$ ")) || code.matches("(\\w+=\\S+ )*(\\./\\w+|mvn) .*");
    if (isForLearners && isTyped && !PORTABLE.matcher(unquoted).matches()) {
      faults.add("this command needs a Unix shell: " + command);
    }
    return faults;
  }

  private static List<Path> pagesIn(Path root) {
    return Texts.find(
        root, each -> each.equals(root) || !("" + each.getFileName()).matches(SKIPPED), ".md");
  }
}
