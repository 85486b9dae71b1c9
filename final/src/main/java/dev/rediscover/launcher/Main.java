package dev.rediscover.launcher;

import dev.rediscover.ops.PlainLogback;
import dev.rediscover.server.persistence.SharedDataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Starts a server or the playground for `./serve`, `serve.cmd` and the release's launchers, so
/// that no script has to parse arguments.
@NullMarked
public final class Main {
  /// The directory for data files if the arguments name none. The release's launchers leave it
  /// unset, so their server uses the working directory, as Redis does.
  private static final String DATA_PROPERTY = "rediscover.data";

  private Main() {}

  public static void main(String[] arguments) {
    PlainLogback.select();
    Launch launch = new Launch(List.of(arguments));
    List<String> all = new ArrayList<>(launch.arguments());
    String data = System.getProperty(DATA_PROPERTY);
    if (data != null && launch.needsDirectory()) {
      all.addAll(0, List.of("--dir", create(launch.directoryIn(Path.of(data)))));
      System.setProperty(SharedDataDirectory.PROPERTY, "true");
    }
    if (launch.isPlayground()) {
      dev.rediscover.playground.Main.main(all.toArray(new String[0]));
    } else {
      dev.rediscover.server.Main.main(all.toArray(new String[0]));
    }
  }

  private static String create(Path directory) {
    try {
      Files.createDirectories(directory);
    } catch (IOException failed) {
      System.err.println("rediscover: cannot create " + directory + "; pass --dir: " + failed);
      System.exit(1);
    }
    return directory.toString();
  }
}
