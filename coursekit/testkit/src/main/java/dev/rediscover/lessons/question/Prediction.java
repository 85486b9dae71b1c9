package dev.rediscover.lessons.question;

import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.io.Fingerprint;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a learner says that comes next, held against what does come.
///
/// ```java
/// Prediction.of("1.21", StorePredictions.shrinking())
///     .inTheForm("three numbers, such as 8 16 4", "\\d+ \\d+ \\d+")
///     .lookAgainAt("a change of size is due at one moment, and begins at another")
///     .is("52a4b1e0c3d97f68");
/// ```
///
/// The test knows the hash of the right answer alone. The reference has no answer either: it runs the
/// code and tells what came, so a hash that is no longer true turns the reference red.
///
/// Thread: the test's.
public final class Prediction {
  private static final int HASH_BYTES = 8;

  /// A number as the lessons write it: 1,024.
  private static final Pattern GROUPED = Pattern.compile("\\b\\d{1,3}(?:,\\d{3})+\\b");

  /// `-err` with the words after it, up to the next reply.
  private static final Pattern ERROR_TEXT = Pattern.compile("(^| )-err(?: (?![+:$*-]\\S)\\S+)+");

  private final String exercise;
  private final String answer;
  private String form = "your prediction";
  private String pattern = ".+";
  private String lookAgainAt = "";
  private boolean isSet;

  private Prediction(String exercise, String answer) {
    this.exercise = exercise;
    this.answer = answer;
  }

  /// Prints the hash of an answer, then its line for [AnswerPrefixes#FILE].
  ///
  /// @param arguments the exercise, then the answer
  public static void main(String[] arguments) {
    List<String> answer = List.of(arguments).subList(1, arguments.length);
    String hash = hash(arguments[0], String.join(" ", answer));
    System.out.println(hash);
    System.out.println(AnswerPrefixes.line(hash, plain(String.join(" ", answer))));
  }

  /// A learner's answer to the question of an exercise.
  public static Prediction of(String exercise, String answer) {
    return new Prediction(exercise, answer);
  }

  /// What an answer looks like, so that a slip of the pen is not taken for a mistake.
  ///
  /// @param words the form in words, with an example
  /// @param regex the same for the answer as [#plain(String)] makes it
  public Prediction inTheForm(String words, String regex) {
    form = words;
    pattern = regex;
    return this;
  }

  /// The order of the words doesn't matter. The hash is of the sorted ones.
  public Prediction inAnyOrder() {
    isSet = true;
    return this;
  }

  /// The explanation, which the board prints only once the answer is correct.
  public Prediction lookAgainAt(String rule) {
    lookAgainAt = rule;
    return this;
  }

  /// Judges the answer.
  ///
  /// @param hash of the right one: see [#hash(String, String)]
  public void is(String hash) {
    // "1,024 256" has a number with a comma in it, "8,16,4" has three numbers: try both.
    List<String> readings =
        Stream.of(answer, withoutGroups(answer)).map(Prediction::plain).map(this::ordered).toList();
    Check.rule("the answer must have the format that the question asks for")
        .expectThat(
            form, String.class, _ -> readings.stream().anyMatch(plain -> plain.matches(pattern)))
        .got(answer == null ? "" : answer);
    if (readings.stream().anyMatch(plain -> hash(exercise, plain).equals(hash))) {
      Explanations.add(exercise, lookAgainAt);
      return;
    }
    String reading =
        readings.reversed().stream()
            .filter(each -> each.matches(pattern))
            .findFirst()
            .orElseThrow();
    String mistake = AnswerPrefixes.firstMistake(hash, AnswerPrefixes.stored(hash), reading);
    Check.rule("a prediction must match what the code does; trace the code again, step by step")
        .expectThat("the result of running the code", String.class, _ -> false)
        .got(answer, isSet ? "sorted: " + mistake : mistake);
  }

  private String ordered(String plain) {
    return isSet ? Stream.of(plain.split(" ")).sorted().collect(Collectors.joining(" ")) : plain;
  }

  private static String withoutGroups(String answer) {
    return answer == null
        ? null
        : GROUPED.matcher(answer).replaceAll(number -> number.group().replace(",", ""));
  }

  /// An answer without what doesn't matter: capitals, quotes, brackets, commas, a full stop, the text of an error
  /// of Redis' protocol, and whether a blank or the end of a line stands between two words.
  public static String plain(String answer) {
    if (answer == null) {
      return "";
    }
    String words =
        answer
            .replaceAll("\\\\[rn]|[\u240D\u240A]|[\"'`()\\[\\]{},;|/]|\\.(?=\\s|$)", " ")
            .replaceAll("\\s+", " ")
            .strip()
            .toLowerCase(Locale.ROOT);
    return ERROR_TEXT.matcher(words).replaceAll("$1-err");
  }

  /// The hash of an answer; the exercise is its salt.
  public static String hash(String exercise, String answer) {
    byte[] text = (exercise + " " + plain(answer)).getBytes(StandardCharsets.UTF_8);
    byte[] digest = Fingerprint.sha256().digest(text);
    return HexFormat.of().formatHex(digest, 0, HASH_BYTES);
  }
}
