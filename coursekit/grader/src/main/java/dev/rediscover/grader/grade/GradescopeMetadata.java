package dev.rediscover.grader.grade;

import com.google.gson.FieldNamingPolicy;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import dev.rediscover.grader.course.Texts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The parts of Gradescope's `submission_metadata.json` that affect the score.
@NullMarked
record GradescopeMetadata(
    @Nullable String createdAt,
    @Nullable Assignment assignment,
    @Nullable List<User> users,
    @Nullable List<Attempt> previousSubmissions) {
  static final GradescopeMetadata NONE = new GradescopeMetadata(null, null, null, null);
  static final Gson GSON =
      new GsonBuilder()
          .setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_UNDERSCORES)
          .create();

  record Assignment(@Nullable String dueDate) {}

  /// A member of the submitting group. Their own `assignment` reflects an extension, although
  /// Gradescope does not document it.
  record User(@Nullable String email, @Nullable Assignment assignment) {}

  /// An earlier upload, whose files are not available. Only its total includes the late penalty,
  /// and only the latest has results, unless it failed to run.
  record Attempt(String submissionTime, @Nullable Double score, @Nullable Results results) {
    Instant time() {
      return Instant.parse(submissionTime);
    }

    double total() {
      return Objects.requireNonNullElse(score, 0.0);
    }

    /// Empty if the grader was 1.7.0 or earlier.
    Optional<List<Version>> carried() {
      return Optional.ofNullable(results).map(Results::extraData).map(ExtraData::versions);
    }

    Stream<Version> tested() {
      return stream(results == null ? null : results.tests())
          .flatMap(test ->
              Stream.ofNullable(test.number())
                  .map(exercise -> new Version(exercise, submissionTime, test.score())));
    }

    String output() {
      return Optional.ofNullable(results).map(Results::output).orElse("");
    }
  }

  record Results(
      @Nullable String output, @Nullable List<Test> tests, @Nullable ExtraData extraData) {}

  /// What [UploadHistory] stores in the results.
  record ExtraData(@Nullable List<Version> versions) {}

  /// The points that an exercise earned in one upload, before the late penalty.
  record Version(String exercise, String submissionTime, double points) {
    Instant time() {
      return Instant.parse(submissionTime);
    }
  }

  record Test(@Nullable String number, double score) {}

  /// Reads the file, which exists only while Gradescope grades a submission.
  static GradescopeMetadata read(Path file) {
    if (!Files.exists(file)) {
      return NONE;
    }
    return Objects.requireNonNullElse(
        GSON.fromJson(Texts.read(file), GradescopeMetadata.class), NONE);
  }

  Optional<Instant> submitted() {
    return Optional.ofNullable(createdAt).map(time -> OffsetDateTime.parse(time).toInstant());
  }

  /// The latest of the assignment's and the members' due dates.
  Optional<Instant> due() {
    return Stream.concat(
            Stream.ofNullable(assignment),
            stream(users).flatMap(user -> Stream.ofNullable(user.assignment())))
        .flatMap(own -> Stream.ofNullable(own.dueDate()))
        .map(time -> OffsetDateTime.parse(time).toInstant())
        .max(Comparator.naturalOrder());
  }

  List<Attempt> attempts() {
    return stream(previousSubmissions).toList();
  }

  /// The first member's email address, or an empty string.
  String email() {
    return stream(users).flatMap(user -> Stream.ofNullable(user.email())).findFirst().orElse("");
  }

  private static <T> Stream<T> stream(@Nullable List<T> list) {
    return list == null ? Stream.empty() : list.stream();
  }
}
