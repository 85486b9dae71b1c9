package dev.rediscover.lessons.desk;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The released name of its superclass.
@NullMarked
public final class WeekStack extends dev.rediscover.lessons.compile.WeekStack {
  public WeekStack(Path root, List<Path> libraries) {
    super(root, libraries);
  }
}
