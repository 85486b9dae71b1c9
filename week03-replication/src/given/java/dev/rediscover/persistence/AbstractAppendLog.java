package dev.rediscover.persistence;

import org.jspecify.annotations.NullMarked;

/// The state of an [AppendLog]. A learner's own `AppendLog` from an earlier release does not
/// extend this class.
///
/// Thread: engine.
@NullMarked
abstract class AbstractAppendLog {
  /// So long ago that a difference to it is large and does not overflow.
  static final long NEVER = Long.MIN_VALUE / 2;

  final DiskWork work = new DiskWork();
  final AofBuffer buffer = new AofBuffer(work.bytes());
  final GroupCommitter committer;

  /// When the oldest entry that is not durable was appended, or [#NEVER].
  long unsafeSinceMillis = NEVER;

  AbstractAppendLog(FsyncPolicy policy) {
    committer = new GroupCommitter(buffer, policy);
  }
}
