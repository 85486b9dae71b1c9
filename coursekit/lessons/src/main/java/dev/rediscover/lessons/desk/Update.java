package dev.rediscover.lessons.desk;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/// The released name of the updater. Released updaters and the manual's repair commands run this
/// file from source, so it must keep its path and compile with the JDK alone.
public final class Update {
  public static final Set<String> SUBJECTS = dev.rediscover.lessons.update.Update.SUBJECTS;

  private Update() {}

  public static void main(String[] arguments) {
    dev.rediscover.lessons.update.Update.main(arguments);
  }

  public static List<String> finish(Path root) {
    return dev.rediscover.lessons.update.Update.finish(root);
  }
}
