package dev.rediscover.grader.submission;

import java.util.List;
import java.util.Map;

/// A submission that is ready to be judged.
///
/// @param classes its class files by binary name, without what was refused
/// @param error why there are none; empty if there are
/// @param notes what its author and the instructor should know: methods that were refused, changes that
///     don't count
/// @param server the unmodified classes of a project, which run only in server processes
/// @param broken the files that were left out because they do not compile
public record Workpiece(
    Map<String, byte[]> classes,
    String error,
    List<String> notes,
    Map<String, byte[]> server,
    List<BrokenFile> broken) {

  /// A submission that cannot run.
  Workpiece(String error, List<String> notes) {
    this(Map.of(), error, notes, Map.of(), List.of());
  }
}
