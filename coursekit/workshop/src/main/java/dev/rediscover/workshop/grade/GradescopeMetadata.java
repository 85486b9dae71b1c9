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

  /// An earlier upload. Its files are not available, and its score includes its late penalty.
  record Attempt(@Nullable String submissionTime, @Nullable Double score) {
    double points() {
      return score == null ? 0 : score;
    }
  }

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
            members().flatMap(user -> Stream.ofNullable(user.assignment())))
        .flatMap(own -> Stream.ofNullable(own.dueDate()))
        .map(time -> OffsetDateTime.parse(time).toInstant())
        .max(Comparator.naturalOrder());
  }

  /// The earlier upload with the highest score.
  Optional<Attempt> bestAttempt() {
    return previousSubmissions == null
        ? Optional.empty()
        : previousSubmissions.stream().max(Comparator.comparingDouble(Attempt::points));
  }

  /// The first member's email address, or an empty string.
  String email() {
    return members().flatMap(user -> Stream.ofNullable(user.email())).findFirst().orElse("");
  }

  private Stream<User> members() {
    return users == null ? Stream.empty() : users.stream();
  }
}
