package dev.rediscover.workshop.grade;

import com.google.gson.FieldNamingPolicy;
import com.google.gson.GsonBuilder;
import dev.rediscover.workshop.course.Texts;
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

  record Assignment(@Nullable String dueDate) {}

  /// A member of the submitting group. Their own `assignment` reflects an extension.
  record User(@Nullable String email, @Nullable Assignment assignment) {}

  /// An earlier upload, whose files are not available. Only its total includes the late penalty.
  record Attempt(String submissionTime, @Nullable Double score, @Nullable Results results) {
    double points(String exercise) {
      return stream(results == null ? null : results.tests())
          .filter(test -> exercise.equals(test.number()))
          .mapToDouble(Test::score)
          .sum();
    }
  }

  record Results(@Nullable List<Test> tests) {}

  record Test(@Nullable String number, double score) {}

  /// Reads the file, which exists only while Gradescope grades a submission.
  static GradescopeMetadata read(Path file) {
    if (!Files.exists(file)) {
      return NONE;
    }
    var gson =
        new GsonBuilder().setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_UNDERSCORES);
    return Objects.requireNonNullElse(
        gson.create().fromJson(Texts.read(file), GradescopeMetadata.class), NONE);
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
