package dev.rediscover.storage;

import dev.rediscover.persistence.LogFile;
import dev.rediscover.persistence.LogRewrite;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An AOF rewrite into another directory, after `CONFIG SET dir`.
///
/// The new base goes to the target only, but new writes go to an incremental file in both
/// directories. The source is therefore complete until the target's manifest is durable, and the
/// target is complete from then on, so a crash or a failed rewrite loses nothing.
///
/// Thread: disk, except for [#target()] and [#increment()].
@NullMarked
final class AofMove implements RewriteRun.Opening {
  private final AofDirectory source;
  private final AofDirectory target;
  private final String baseFormat;
  private @Nullable MirroredFile file;
  private @Nullable LogFile increment;

  /// @param baseFormat `rdb` or `aof`
  AofMove(AofDirectory source, AofDirectory target, String baseFormat) {
    this.source = source;
    this.target = target;
    this.baseFormat = baseFormat;
  }

  AofDirectory target() {
    return target;
  }

  /// The file that takes all writes from the base's point in time on.
  LogFile increment() {
    return Objects.requireNonNull(increment);
  }

  @Override
  public LogRewrite open() throws IOException {
    return new LogRewrite(target.folder(), true, baseFormat);
  }

  @Override
  public void opened(LogRewrite rewrite) throws IOException {
    LogFile inTarget = Objects.requireNonNull(rewrite.increment());
    inTarget.close();
    LogFile inSource = source.folder().openNew();
    inSource.close();
    file =
        new MirroredFile(
            source.directory().open(inSource.name()), target.directory().open(inTarget.name()));
    increment = new LogFile(inTarget.name(), file, 0, 0);
  }

  @Override
  public void publish(LogRewrite rewrite) throws IOException {
    MirroredFile both = Objects.requireNonNull(file);
    both.requireMirror();
    rewrite.publish();
    both.promoteMirror();
  }

  @Override
  public void abandon() {
    if (file != null) {
      file.dropMirror();
    }
  }
}
