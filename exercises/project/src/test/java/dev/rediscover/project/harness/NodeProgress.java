package dev.rediscover.project.harness;

import dev.rediscover.lessons.fixture.WaitLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;

/// The requests that a workload has sent to one node since a check began to wait for progress,
/// together with those that were in flight then.
final class NodeProgress {
  /// A request and its outcome so far.
  static final class Request {
    private final Step step;
    private final boolean isWrite;
    private boolean hasEnded;
    private ServerReply reply;
    private long millis;

    private Request(Step step, boolean isWrite) {
      this.step = step;
      this.isWrite = isWrite;
    }

    private boolean hasResult() {
      return reply != null && !reply.isError();
    }
  }

  private final Duration limit;
  private final List<Request> requests = new ArrayList<>();
  private int acknowledged;
  private boolean isWriteDue;
  private WaitLimit stall;

  /// @param limit how long the node may go without acknowledging a write
  NodeProgress(Duration limit) {
    this.limit = limit;
    stall = WaitLimit.of(limit);
  }

  synchronized void reset() {
    requests.removeIf(request -> request.hasEnded);
    acknowledged = 0;
    isWriteDue = false;
    stall = WaitLimit.of(limit);
  }

  synchronized Request sent(Step step, boolean isWrite) {
    if (isWrite && !isWriteDue) {
      // The time that the clients spent on reads does not count against this write.
      isWriteDue = true;
      stall = WaitLimit.of(limit);
    }
    requests.add(new Request(step, isWrite));
    return requests.getLast();
  }

  /// Records the reply, which is null if the connection broke or timed out.
  synchronized void ended(Request request, ServerReply reply) {
    request.hasEnded = true;
    request.reply = reply;
    request.millis = (System.nanoTime() - request.step.nanos()) / 1_000_000;
    if (request.isWrite && request.hasResult()) {
      acknowledged++;
      isWriteDue = false;
      stall = WaitLimit.of(limit);
    }
  }

  synchronized int acknowledgedWrites() {
    return acknowledged;
  }

  /// Whether the node has acknowledged no write within the limit.
  synchronized boolean isStalled() {
    return stall.isOver();
  }

  /// The last write without a result, or else the last such read, or null.
  synchronized Step failedRequest() {
    return requests.stream()
        .filter(request -> !request.hasResult())
        .reduce((earlier, later) -> earlier.isWrite && !later.isWrite ? earlier : later)
        .map(request -> request.step)
        .orElse(null);
  }

  /// One line for the writes and one for the reads.
  synchronized String report(String node) {
    return node + " writes: " + outcomes(true) + "\n" + node + " reads: " + outcomes(false);
  }

  private String outcomes(boolean ofWrites) {
    List<Request> sent = requests.stream().filter(request -> request.isWrite == ofWrites).toList();
    LongSummaryStatistics latency =
        sent.stream().filter(Request::hasResult).mapToLong(each -> each.millis).summaryStatistics();
    long unanswered = sent.stream().filter(request -> request.reply == null).count();
    return String.format(
        Locale.ROOT,
        "%d sent, %d succeeded%s, %d failed, %d unanswered",
        sent.size(),
        latency.getCount(),
        latency.getCount() == 0 ? "" : " in " + latency.getMin() + "-" + latency.getMax() + " ms",
        sent.size() - latency.getCount() - unanswered,
        unanswered);
  }
}
