package dev.rediscover.tools.serve;

import java.io.File;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/// Records which of the learner's methods have run in the nodes of a playground. The first call of
/// a method creates an empty file such as `1.1 Dict.find`, which outlives a killed node. This class
/// is copied into the server's JVM, so it must use no other class of the course's tools.
///
/// Thread: any.
@NullMarked
public final class ExecutionRecord {
  /// Names the folder of the files.
  public static final String FOLDER_PROPERTY = "course.executed";

  /// The playground's own process also runs the learner's code, but serves no client.
  private static final boolean IS_NODE = System.getProperty("rediscover.playground") != null;

  private static final Set<String> RECORDED = ConcurrentHashMap.newKeySet();

  private ExecutionRecord() {}

  /// @param method the exercise and the method's title, separated by a space
  public static void record(String method) {
    if (IS_NODE && !RECORDED.contains(method)) {
      try {
        // Unlike a channel, this works on an interrupted thread.
        var _ = new File(System.getProperty(FOLDER_PROPERTY), method).createNewFile();
        RECORDED.add(method);
      } catch (IOException _) {
        // The next call tries again.
      }
    }
  }
}
