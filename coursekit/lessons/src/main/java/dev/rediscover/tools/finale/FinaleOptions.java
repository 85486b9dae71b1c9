package dev.rediscover.tools.finale;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.project.ServerError;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The flags of `./course serve --raft 3 --finale`.
///
/// @param portFlags the playground's `--port` and `--admin-port`, if they were given
@NullMarked
public record FinaleOptions(List<String> portFlags) {
  public static final String FLAG = "--finale";

  static final String COMMAND = CourseCommand.of("serve", "--raft", "3", FLAG);

  private static final int PORT_MAX = 55_000;

  /// Parses the flags, as `--name value` or `--name=value`. Any other flag of the server could
  /// weaken its guarantees or touch the learner's data, so it is refused.
  public static FinaleOptions parse(List<String> arguments) {
    var portFlags = new ArrayList<String>();
    for (String flag : String.join(" ", arguments).replace('=', ' ').split(" (?=--)", -1)) {
      if (flag.matches("--(admin-)?port [1-9]\\d{0,4}")
          && Integer.parseInt(flag.replaceAll("\\D", "")) <= PORT_MAX) {
        portFlags.addAll(List.of(flag.split(" ", -1)));
      } else if (!flag.matches(FLAG + "|--raft( 3)?")) {
        throw new ServerError(
            ("The finale does not take " + flag + ". Use: " + COMMAND + "\n")
                + ("You may add --port and --admin-port, from 1 to " + PORT_MAX + "."));
      }
    }
    return new FinaleOptions(portFlags);
  }
}
