package dev.rediscover.lessons.course;

import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The names and options of the project track, whose exercises are stages such as `p2.3`.
@NullMarked
public final class ProjectTrack {
  /// The learner's module, as `-pl` takes it.
  public static final String MODULE = "exercises/project";

  /// The ID of a stage, as a regular expression without a group.
  public static final String STAGE = "p\\d\\.\\d";

  /// The system property that is true while watch mode tests the current stage or exercise.
  public static final String WATCHED = "rediscover.watched";

  private static final int RAFT_WEEK = 7;

  private ProjectTrack() {}

  /// Whether the folder is the learner's module of the track.
  public static boolean isModule(Path folder) {
    return folder.endsWith(MODULE);
  }

  public static boolean isStage(String id) {
    return id.matches(STAGE);
  }

  /// The week of a stage: 2 for `p2.3`.
  public static int week(String stage) {
    return stage.charAt(1) - '0';
  }

  /// Whether a stage tests Raft in the simulator, and not the server's commands.
  public static boolean isSimulated(String stage) {
    return week(stage) == RAFT_WEEK;
  }

  /// The stages that have a page, in order.
  public static List<String> stages(Path module) {
    return ExercisePages.byId(module).keySet().stream().filter(ProjectTrack::isStage).toList();
  }

  /// Whether this JVM's options leave out some stages.
  public static boolean isNarrowed() {
    return Stream.of("stage", "from", "server").anyMatch(name -> !option(name).isEmpty());
  }

  /// The options that select this JVM's server again, each after a space. Empty without `--server`.
  public static String serverFlags() {
    return serverFlags(ProjectTrack::option);
  }

  /// The same for other options, where a missing one is an empty string.
  public static String serverFlags(UnaryOperator<String> options) {
    var flags = new StringBuilder();
    for (String name : List.of("server", "server.dir")) {
      String value = options.apply(name).strip();
      if (value.isEmpty()) {
        break;
      }
      flags.append(" \"-D").append(name).append('=').append(value.replace("\"", "\\\"") + "\"");
    }
    return flags.toString();
  }

  private static String option(String name) {
    return System.getProperty(name, "").strip();
  }
}
