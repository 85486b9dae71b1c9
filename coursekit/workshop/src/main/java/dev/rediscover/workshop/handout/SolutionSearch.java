package dev.rediscover.workshop.handout;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.Region;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.NullMarked;

/// Finds code of the reference solutions in files and archives, whatever its layout and comments.
///
/// A match is a run of [#RUN] tokens from an exercise region or from the project track's reference.
/// A shorter region is not searched for, because unrelated code contains such runs too.
@NullMarked
final class SolutionSearch {
  static final int RUN = 40;

  private static final Pattern TOKEN =
      Pattern.compile("//.*|\"(?:[^\"\\\\\n]++|\\\\.)*+\"|\\w+|\\S");

  /// The source of each run, such as `exercise 1.2`.
  private final Map<List<String>, String> sourceOf = new HashMap<>();

  SolutionSearch(Course course) {
    var starters = new ArrayList<String>();
    for (CourseModule module : course.taught()) {
      StarterTree tree = StarterTree.of(module);
      tree.sources().values().forEach(this::addRegions);
      starters.addAll(tree.starterTexts().values());
    }
    CourseModule project = CourseModule.project(course.root());
    project
        .solutionSources()
        .forEach((path, file) -> {
          String code = Texts.read(file).replaceAll("(?m)^(package|import) .*", "");
          add(code, "the project track's " + file.getFileName());
        });
    // Code that the starters contain elsewhere is given to the students anyway.
    starters.forEach(starter -> runs(starter).forEach(sourceOf::remove));
  }

  private void addRegions(Marked source) {
    for (Region region : source.regions()) {
      // The page of a prediction shows the code that its solution runs.
      if (!ExerciseId.isQuestion(region.exercise()) || source.name().contains("/hunt/")) {
        List<String> lines = source.lines().subList(region.begin(), region.end() - 1);
        add(String.join("\n", lines), "exercise " + region.exercise());
      }
    }
  }

  private void add(String code, String source) {
    runs(code).forEach(run -> sourceOf.putIfAbsent(run, source));
  }

  /// One line for each file and exercise that match, such as `README.md: code of exercise 1.2`.
  List<String> inFiles(Map<String, byte[]> files) {
    var found = new ArrayList<String>();
    files.forEach((name, bytes) -> search(name, bytes, found));
    return found;
  }

  private void search(String name, byte[] bytes, List<String> found) {
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    if (text.startsWith("PK\3\4")) {
      try (var zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
          search(name + "!" + entry.getName(), zip.readAllBytes(), found);
        }
      } catch (IOException e) {
        throw new UncheckedIOException("cannot read " + name, e);
      }
    } else if (text.startsWith("\u00ca\u00fe\u00ba\u00be")) {
      if (text.contains("LocalVariableTable")) {
        found.add(name + ": names of local variables");
      }
    } else {
      runs(new String(bytes, StandardCharsets.UTF_8)).stream()
          .map(sourceOf::get)
          .filter(Objects::nonNull)
          .distinct()
          .forEach(source -> found.add(name + ": code of " + source));
    }
  }

  private static List<List<String>> runs(String text) {
    List<String> tokens =
        TOKEN
            .matcher(text)
            .results()
            .map(MatchResult::group)
            .filter(token -> !token.startsWith("//"))
            .toList();
    var runs = new ArrayList<List<String>>();
    for (int start = 0; start + RUN <= tokens.size(); start++) {
      runs.add(tokens.subList(start, start + RUN));
    }
    return runs;
  }
}
