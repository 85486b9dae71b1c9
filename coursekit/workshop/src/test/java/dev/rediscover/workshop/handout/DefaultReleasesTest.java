package dev.rediscover.workshop.handout;

import static dev.rediscover.workshop.handout.CourseCopy.ORIGINAL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.PointLists;
import dev.rediscover.grader.course.Release;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.TextDecoder;
import dev.rediscover.tools.cli.DryLauncher;
import dev.rediscover.tools.serve.ClassSet;
import dev.rediscover.tools.serve.MemberId;
import dev.rediscover.tools.serve.StarterMethods;
import dev.rediscover.workshop.lesson.CommandCheck;
import dev.rediscover.workshop.lesson.LinkCheck;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.instruction.ConstantInstruction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipInputStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each release of the default handout, from week 1 to the last one.
@Timeout(900)
class DefaultReleasesTest {
  private static final Course COURSE = Course.at(ORIGINAL);
  private static final Pattern COMMAND =
      Pattern.compile("(?m)(?:^[ $]*|`)(\\./(?:course|serve|compare)\\b[^`\\n]*)");

  @TempDir private Path handout;

  /// @param closed the last week whose deadline must have passed
  @ParameterizedTest
  @CsvSource({
    "1, NEEDED, 0, no further reference",
    "2, NEEDED, 1, solution of week 1.",
    "3, NEEDED, 2, solution of week 2.",
    "4, NEEDED, 2, no further reference",
    "5, NEEDED, 4, solution of weeks 3 to 4.",
    "6, NEEDED, 4, no further reference",
    "7, NEEDED, 6, solution of weeks 5 to 6.",
    "8, NEEDED, 6, no further reference",
    "8, SOURCE, 8, every solution"
  })
  void hasNoOpenSolution_andItsPagesWork(
      int week, References references, int closed, String announced) throws IOException {
    HandoutSettings settings = settings(week, references);
    Map<String, byte[]> files =
        HandoutFiles.of(COURSE, settings, PointLists.text(PointLists.current(ORIGINAL)));
    files.forEach((path, bytes) -> FileBytes.write(handout.resolve(path), bytes));
    var previous = Optional.of(settings(settings.hasSource() ? 8 : week - 1, References.NEEDED));

    var softly = new SoftAssertions();
    softly
        .assertThat(new Exposure(COURSE, previous, settings).lines().getFirst())
        .contains(announced);
    softly
        .assertThat(solvedInArchives(files))
        .as("the weeks with a solved exercise in an archive")
        .containsExactlyElementsOf(List.of(1, 2, 3, 4, 5, 6, 7, 8).subList(0, closed));
    softly
        .assertThat(files.keySet())
        .filteredOn(path -> path.matches("week.*/\\d\\.31-hunt.*"))
        .hasSize(closed);
    softly.assertThat(files.containsKey("final/pom.xml")).isEqualTo(week == 8);
    softly.assertThat(LinkCheck.check(handout).problems()).isEmpty();
    softly.assertThat(CommandCheck.check(handout)).isEmpty();
    softly.assertThat(refusedCommands(files)).isEmpty();
    softly.assertAll();
  }

  private static HandoutSettings settings(int week, References references) {
    return new HandoutSettings(Release.at(ORIGINAL), week, "", "", references);
  }

  /// The weeks for which any class file has an exercise's method without its placeholder.
  private static Set<Integer> solvedInArchives(Map<String, byte[]> files) throws IOException {
    var classes = new ArrayList<byte[]>();
    for (byte[] file : files.values()) {
      addClasses(file, classes);
    }
    var exercises = new HashMap<MemberId, String>();
    for (CourseModule module : COURSE.taught()) {
      if (!module.isDrills()) {
        ClassSet reference = ClassSet.read(module.classes());
        exercises.putAll(StarterMethods.read(ORIGINAL, module.home(), reference).exercises());
      }
    }
    var weeks = new TreeSet<Integer>();
    for (byte[] type : classes) {
      for (var method : ClassFile.of().parse(type).methods()) {
        String id = exercises.get(MemberId.of(method));
        if (id != null
            && method.code().orElseThrow().elementStream().noneMatch(e -> isPlaceholder(e, id))) {
          weeks.add(ExerciseId.week(id));
        }
      }
    }
    return weeks;
  }

  private static boolean isPlaceholder(Object element, String id) {
    return element instanceof ConstantInstruction constant
        && constant.constantValue().toString().startsWith("exercise " + id + ": ");
  }

  /// Goes by the contents, because the classes in a bug hunts' archive have no suffix.
  private static void addClasses(byte[] file, List<byte[]> classes) throws IOException {
    String start = new String(file, 0, Math.min(4, file.length), StandardCharsets.ISO_8859_1);
    if (start.equals("\u00ca\u00fe\u00ba\u00be")) {
      classes.add(file);
    } else if (start.equals("PK\3\4")) {
      try (var zip = new ZipInputStream(new ByteArrayInputStream(file))) {
        while (zip.getNextEntry() != null) {
          addClasses(zip.readAllBytes(), classes);
        }
      }
    }
  }

  private List<String> refusedCommands(Map<String, byte[]> files) {
    var launcher = new DryLauncher(handout);
    var refused = new TreeSet<String>();
    files.forEach((path, bytes) -> {
      if (path.endsWith(".md")) {
        COMMAND
            .matcher(TextDecoder.decode(bytes))
            .results()
            .map(command -> command.group(1))
            .forEach(line ->
                launcher
                    .refusal(line)
                    // The pages on the whole course take their examples from all weeks.
                    .filter(why -> path.startsWith("week") || !why.contains("repository yet"))
                    .ifPresent(why -> refused.add(path + ": " + line + ": " + why)));
      }
    });
    return List.copyOf(refused);
  }
}
