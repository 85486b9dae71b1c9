package dev.rediscover.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.rediscover.lessons.project.Executables;
import dev.rediscover.tools.serve.OwnRaftOptions;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// Passes the command lines in the pages to the parser of `./course`.
class DocumentedCommandsTest {
  private static final Pattern COMMAND =
      Pattern.compile("(?m)(?:^[ $]*|[`(]|  )\\./course +([a-z-][^`\\r\\n)]*)");
  private static final Pattern SPAN = Pattern.compile("`([^`\\n]+)`");

  private final CommandLine parser = Course.parser(Context.of(CoursePages.REAL), "");

  private static Stream<File> pages(File folder) {
    return Arrays.stream(folder.listFiles())
        .filter(file -> !file.getName().matches("\\.(?!github$).*|target|node_modules|kept|java"))
        .flatMap(file -> file.isDirectory() ? pages(file) : Stream.of(file))
        .filter(file -> file.getName().matches(".*\\.md(\\.txt)?"));
  }

  private CommandLine.ParseResult parse(String line) {
    return parser.parseArgs(Executables.split(line).toArray(String[]::new));
  }

  private boolean accepts(String line) {
    try {
      parse(line.replaceFirst(" +#.*", "").replaceAll(" N\\b", " 1"));
      return true;
    } catch (CommandLine.MissingParameterException e) {
      // A sentence may name a command or an option without its argument.
      return true;
    } catch (CommandLine.ParameterException e) {
      return false;
    }
  }

  @Test
  void everyCommandLine_isAccepted() throws IOException {
    var lines = new ArrayList<String>();
    for (File page : pages(CoursePages.REAL.toFile()).toList()) {
      COMMAND
          .matcher(Files.readString(page.toPath()))
          .results()
          .forEach(m -> lines.add(m.group(1)));
    }
    assertThat(lines).contains("test 1.0", "handout ../autumn-27 --week 3");
    assertThat(lines.stream().distinct().filter(line -> !accepts(line))).isEmpty();
  }

  @Test
  void optionsAndCommandsInTheReferencePages_areAccepted() throws IOException {
    Set<String> names = parser.getSubcommands().keySet();
    var spans = new ArrayList<String>();
    for (String page : List.of("learner-tools", "grading", "grading-reference", "handout")) {
      String text = Files.readString(CoursePages.REAL.resolve("docs/" + page + ".md"));
      SPAN.matcher(text).results().forEach(span -> spans.add(span.group(1)));
    }
    assertThat(spans)
        .filteredOn(span -> names.contains(span.replaceFirst(" .*", "")))
        .isNotEmpty()
        .allMatch(this::accepts);
    assertThat(spans)
        .filteredOn(span -> span.startsWith("--"))
        .isNotEmpty()
        .filteredOn(option ->
            Stream.of("test 1.1 ", "grade 1 ", "handout out ").noneMatch(c -> accepts(c + option)))
        .allSatisfy(option ->
            assertThatNoException()
                .isThrownBy(() -> OwnRaftOptions.parse(CoursePages.REAL, List.of(option, "1"))));
  }

  @Test
  void alike_takesAnOptionalAnswer_butNotTheWeek() {
    for (String words :
        List.of("1 --alike yes", "1 --alike=yes", "1 --alike", "--alike 1", "1 --alike no")) {
      var grade = parse("grade " + words).subcommand();
      assertThat(grade.matchedPositionalValue(0, "")).as(words).isEqualTo("1");
      assertThat(grade.matchedOptionValue("alike", false))
          .as(words)
          .isEqualTo(!words.endsWith("no"));
    }
  }
}
