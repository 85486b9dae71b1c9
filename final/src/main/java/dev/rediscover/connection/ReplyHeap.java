package dev.rediscover.connection;

import dev.rediscover.engine.Engine;
import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.engine.admission.RequestAdmission;
import dev.rediscover.engine.admission.Share;
import java.util.function.LongPredicate;
import org.jspecify.annotations.NullMarked;

/// Admits the parts of replies that go to the heap because the direct memory is full.
///
/// A write cannot be repeated, so its reply may take all free heap. Reads share a small part of the
/// reserve, so that clients that do not read cannot fill the heap too.
///
/// Thread: engine.
@NullMarked
final class ReplyHeap {
  private final Engine engine;
  private final RequestAdmission admission;

  ReplyHeap(Engine engine) {
    this.engine = engine;
    admission = new RequestAdmission(engine.budget());
  }

  /// Returns the admission for the reply of the running command.
  LongPredicate admission(boolean mayWrite) {
    return mayWrite || engine.isWriting() ? this::admitsWrite : this::admitsRead;
  }

  private boolean admitsWrite(long bytes) {
    return admits(bytes, ceiling().bytes() + ceiling().reserveBytes());
  }

  boolean admitsRead(long bytes) {
    return admits(bytes, ceiling().share(Share.READ_REPLIES));
  }

  private boolean admits(long bytes, long limit) {
    return HeapChunk.totalBytes() + bytes <= limit && admission.canHoldReply(bytes);
  }

  private MemoryCeiling ceiling() {
    return engine.budget().ceiling();
  }
}
