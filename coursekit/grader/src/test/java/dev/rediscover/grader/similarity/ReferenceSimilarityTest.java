package dev.rediscover.grader.similarity;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.similarity.ReferenceSimilarity.Match;
import dev.rediscover.lessons.course.ModuleSources;
import dev.rediscover.tools.source.SourceMembers;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Measures both error rates on the real course. docs/grading-reference.md quotes the output.
@Timeout(600)
class ReferenceSimilarityTest {
  private static final Course COURSE = Course.at(Repository.root());
  private static final Map<String, ReferenceSimilarity> CHECKS = new HashMap<>();
  private static final Pattern PLACEHOLDER =
      Pattern.compile(
          "throw new UnsupportedOperationException\\(\\s*\"exercise [^;]*(;[^\"]*)?\"\\);");

  private static final Pattern VARIABLE =
      Pattern.compile("\\b(?:int|long|boolean|var|[A-Z]\\w*+)(?:\\[])* (\\w++)(?= =|;| :|[,)])");
  private static final Pattern PRIVATE_METHOD = Pattern.compile("private [^=;(]* ([a-z]\\w*)\\(");
  private static final Pattern NAME = Pattern.compile("(?<![\\w'\\\\])[a-zA-Z]\\w*");

  private static ReferenceSimilarity check(CourseModule module) {
    return CHECKS.computeIfAbsent(
        module.key(), _ -> new ReferenceSimilarity(module, StarterTree.of(module)));
  }

  /// Renames variables and private methods, drops the comments, adds braces and joins the lines.
  private static String disguise(String source) {
    String text = source.replaceAll("(?m)^ *//.*| // [^\"\n]*$", "");
    Set<String> variables = declared(VARIABLE, text);
    Set<String> methods = declared(PRIVATE_METHOD, text);
    return NAME.matcher(text)
        .replaceAll(name -> {
          boolean isCall = text.startsWith("(", name.end());
          boolean isRenamed =
              isCall
                  ? methods.contains(name.group()) && text.charAt(name.start() - 1) != '.'
                  : variables.contains(name.group());
          return isRenamed ? "my_$0" : "$0";
        })
        .replaceAll("(?m)^( +)return ([^;\n]+);$", "$1{ return ($2); }")
        .replace('\n', ' ');
  }

  private static Set<String> declared(Pattern declaration, String text) {
    return declaration.matcher(text).results().map(name -> name.group(1)).collect(toSet());
  }

  @Test
  void disguisedCopies_areFlaggedInEveryModule() {
    int flagged = 0;
    int all = 0;
    for (CourseModule module : COURSE.taught()) {
      StarterTree tree = StarterTree.of(module);
      Map<String, String> copy = new TreeMap<>();
      tree.exercises().values().stream()
          .flatMap(List::stream)
          .distinct()
          .forEach(
              path -> copy.put(path, disguise(Texts.read(module.solutionMain().resolve(path)))));
      int own = check(module).flagged(copy).size();
      assertThat(own).as(module.name()).isGreaterThan(tree.exercises().size() / 2);
      flagged += own;
      all += tree.exercises().size();
    }
    System.out.println("copies: flagged " + flagged + " of " + all + " exercises");
  }

  @Test
  void oneCopiedExercise_isFlaggedAlone() {
    CourseModule week = COURSE.find("week01").orElseThrow();
    String path = "dev/rediscover/store/Keyspace.java";
    var copy = Map.of(path, disguise(Texts.read(week.solutionSources().get(path))));
    assertThat(check(week).flagged(copy)).extracting(Match::exercise).containsExactly("1.4");
  }

  @Test
  void independentSolutions_areNotFlagged() {
    Path file = Path.of("coursekit/grader/src/test/resources/similarity/independent.txt");
    List<String> samples = List.of(Texts.read(COURSE.root().resolve(file)).split("\n=== "));
    Map<String, Map<String, String>> together = new TreeMap<>();
    Map<Comparison, Double> highest = new TreeMap<>();
    for (String sample : samples.subList(1, samples.size())) {
      String[] head = sample.lines().findFirst().orElseThrow().split(" ");
      CourseModule module = COURSE.find(head[0]).orElseThrow();
      String path = "dev/rediscover/" + head[1];
      String starter = Texts.read(ModuleSources.of(module.home()).file(path));
      String solved = fill(starter, sample.substring(sample.indexOf('\n')).split("\n---\n"));
      assertThat(SourceMembers.isWhole(solved)).as(path).isTrue();
      assertThat(check(module).flagged(Map.of(path, solved))).as(path).isEmpty();
      together.computeIfAbsent(head[0], _ -> new TreeMap<>()).putIfAbsent(path, solved);
    }
    for (var submission : together.entrySet()) {
      ReferenceSimilarity check = check(COURSE.find(submission.getKey()).orElseThrow());
      assertThat(check.flagged(submission.getValue())).isEmpty();
      check.measure(
          submission.getValue(),
          (comparison, all) ->
              all.forEach(match -> highest.merge(comparison, match.share(), Math::max)));
    }
    System.out.printf(
        Locale.ROOT, "independent: %d samples, at most %s%n", samples.size() - 1, highest);
  }

  private static String fill(String starter, String[] parts) {
    String text = starter;
    for (String part : parts) {
      Matcher placeholder = PLACEHOLDER.matcher(text);
      text =
          placeholder.find()
              ? placeholder.replaceFirst(Matcher.quoteReplacement(part))
              : text.substring(0, text.lastIndexOf('}')) + part + "\n}";
    }
    assertThat(text).doesNotContain("UnsupportedOperationException");
    return text;
  }
}
