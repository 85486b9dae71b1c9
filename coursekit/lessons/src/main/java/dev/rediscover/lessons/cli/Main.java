package dev.rediscover.lessons.cli;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/// What the launchers start: a request from Maven if the arguments are `--maven FILE`, and
/// otherwise a command line.
@NullMarked
final class Main {
  private Main() {}

  public static void main(String[] args) {
    if (args.length == 2 && args[0].equals("--maven")) {
      System.exit(MavenRequest.answer(Context.root(), Path.of(args[1])));
    }
    Course.main(args);
  }
}
