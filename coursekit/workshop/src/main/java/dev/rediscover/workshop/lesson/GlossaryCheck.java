package dev.rediscover.workshop.lesson;

import dev.rediscover.grader.course.Problem;
import dev.rediscover.grader.course.Texts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Checks that `GLOSSARY.md` lists its terms alphabetically and without duplicates.
@NullMarked
public final class GlossaryCheck {
  private static final String NAME = "GLOSSARY.md";
  private static final Pattern TERM = Pattern.compile("\\|\\s*\\*\\*(.+?)\\*\\*.*");

  private GlossaryCheck() {}

  /// Checks the glossary of a repository. Case, spaces and punctuation do not affect the order.
  public static List<Problem> check(Path root) {
    if (!Files.exists(root.resolve(NAME))) {
      return List.of(Problem.at(NAME, "the page is missing"));
    }
    List<String> lines = Texts.read(root.resolve(NAME)).lines().toList();
    var problems = new ArrayList<Problem>();
    var seen = new HashSet<String>();
    String previous = "";
    for (int line = 1; line <= lines.size(); line++) {
      Matcher row = TERM.matcher(lines.get(line - 1));
      if (!row.matches()) {
        continue;
      }
      String term = row.group(1);
      if (!seen.add(sortKey(term))) {
        problems.add(Problem.at(NAME, line, "\"" + term + "\" is defined twice"));
      } else if (sortKey(term).compareTo(sortKey(previous)) < 0) {
        String text = String.format(Locale.ROOT, "\"%s\" must come before \"%s\"", term, previous);
        problems.add(Problem.at(NAME, line, text));
      }
      previous = term;
    }
    if (seen.isEmpty()) {
      problems.add(Problem.at(NAME, "expected rows `| **term** | definition | where |`"));
    }
    return List.copyOf(problems);
  }

  private static String sortKey(String term) {
    return term.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
  }
}
