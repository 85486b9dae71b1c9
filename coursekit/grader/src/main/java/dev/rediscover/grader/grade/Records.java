package dev.rediscover.grader.grade;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.judge.FaultSymptoms;
import dev.rediscover.grader.judge.OldToolchain;
import dev.rediscover.grader.submission.BrokenFile;
import dev.rediscover.lessons.io.Fingerprint;
import dev.rediscover.tools.worker.TestResult;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What was found out about each submission, on the disk: a run that was interrupted goes on from there,
/// and one with other points needs no test to run again.
///
/// A record counts as long as the version of the submission, the tests and the limits are what they were.
final class Records {
  /// The file with a module's [Tried], which a run writes before it grades any submission.
  static final String TRIED = ".tests.json";

  private final Path folder;

  /// @param folder the module's folder of records
  Records(Path folder) {
    this.folder = folder;
  }

  /// What is known of a submission.
  ///
  /// @param print tells whether it is still true
  /// @param broken the files that do not compile
  record Judged(
      String print,
      List<TestResult> results,
      String problem,
      List<String> notes,
      List<BrokenFile> broken) {
    static Judged notRun(String print, String problem, List<String> notes) {
      return new Judged(print, List.of(), problem, notes, List.of());
    }
  }

  /// What is known of the tests themselves.
  ///
  /// @param open those that need more of the JVM than others
  /// @param faults those that our own solution doesn't pass here, and why
  record Tried(String print, List<String> open, Map<String, String> faults) {}

  /// A print of all that a result depends on.
  static String print(Object... parts) {
    MessageDigest digest = Fingerprint.sha256();
    for (Object part : parts) {
      digest.update((part + "\0").getBytes(StandardCharsets.UTF_8));
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  /// A link error is never reused, because it depends on the grader too. Nor is a test that was
  /// not reached, which may hide one, nor a failure with a toolchain that may have been replaced.
  Optional<Judged> judged(String name, String print) {
    return read(name + "/" + print + ".json", Judged.class)
        .filter(known -> known.print().equals(print))
        .filter(known -> known.notes().stream().noneMatch(OldToolchain::isNote))
        .filter(known ->
            known.results().stream()
                .map(TestResult::message)
                .noneMatch(one -> FaultSymptoms.isUnlinked(one) || FaultSymptoms.isUnreached(one)));
  }

  Optional<Tried> tried(String print) {
    return read(TRIED, Tried.class).filter(known -> known.print().equals(print));
  }

  private <T> Optional<T> read(String name, Class<T> type) {
    Path file = folder.resolve(name);
    try {
      return Optional.ofNullable(
          new Gson().fromJson(Files.exists(file) ? Texts.read(file) : "", type));
    } catch (JsonParseException | UncheckedIOException halfWritten) {
      // Perhaps in the middle of a letter.
      return Optional.empty();
    }
  }

  void keep(String name, Judged judged) {
    write(name + "/" + judged.print() + ".json", judged);
  }

  void keep(Tried tried) {
    write(TRIED, tried);
  }

  private void write(String name, Record content) {
    Texts.write(folder.resolve(name), new Gson().toJson(content));
  }
}
