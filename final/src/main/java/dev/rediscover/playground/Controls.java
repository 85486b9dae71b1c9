package dev.rediscover.playground;

import dev.rediscover.web.ClusterModel;
import dev.rediscover.web.ClusterWatch;
import dev.rediscover.web.NodeState;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a user can do to a playground. Nodes are named by ID.
///
/// Faults take effect at once and need no reachable node. Only one [Change] runs at a time, and
/// it ends as soon as a stop or a partition blocks it. Each method throws a [Refusal] if it cannot
/// start. It observes the nodes before and after it acts, so that the log misses nothing.
///
/// Thread: any.
@NullMarked
final class Controls {
  private static final Duration GUARD_PERIOD = Duration.ofMillis(250);

  private final Playground playground;
  private final ClusterWatch watch;
  private final Semaphore changes = new Semaphore(1);

  Controls(Playground playground) {
    this.playground = playground;
    this.watch = playground.watch();
  }

  /// Kills the node's process.
  void stop(String id) {
    inject(id, NodeProcess::kill);
  }

  void start(String id) throws IOException {
    NodeProcess node = playground.process(find(watch.refresh(), id));
    if (!node.isRunning()) {
      playground.requireFreePorts(node);
      playground.restart(node);
    }
    watch.refresh();
  }

  /// Partitions the node from all others, or heals that partition.
  void partition(String id, boolean isPartitioned) {
    inject(
        id,
        node -> {
          if (!node.isRunning()) {
            throw new Refusal(node.port() + " is stopped.");
          }
          playground.cut(node, isPartitioned);
        });
  }

  private void inject(String id, Consumer<NodeProcess> fault) {
    fault.accept(playground.process(find(watch.refresh(), id)));
    watch.refresh();
  }

  /// Sends a test write to the node, and logs its reply.
  TestWrite write(String id) {
    ClusterModel model = watch.refresh();
    NodeState node = find(model, id);
    if (!playground.process(node).isRunning()) {
      throw new Refusal(node.port() + " is stopped.");
    }
    TestWrite write = playground.writes().send(model, node);
    watch.note(write.message());
    watch.refresh();
    return write;
  }

  /// @param primary the ID of the node to replicate, or null for a new primary or Raft member
  CompletableFuture<Void> add(@Nullable String primary) throws IOException {
    return begin(
        "add a node",
        model -> playground.add(model, primary == null ? null : find(model, primary)));
  }

  /// Resumes an unfinished addition, or adds a node to the Raft group that it has left.
  CompletableFuture<Void> join(String id) throws IOException {
    return begin(
        "add the node",
        model -> {
          NodeState node = find(model, id);
          if (model.isMember(node)) {
            throw new Refusal("It is a member already.");
          }
          return playground.join(model, playground.process(node));
        });
  }

  /// Removes the node and deletes its data.
  CompletableFuture<Void> remove(String id) throws IOException {
    return begin("remove the node", model -> playground.remove(model, find(model, id)));
  }

  CompletableFuture<Void> move(int slot, String target) throws IOException {
    return begin("move the slot", model -> playground.move(model, slot, find(model, target)));
  }

  private static NodeState find(ClusterModel model, String id) {
    return model.find(id).orElseThrow(() -> new Refusal("There is no such node."));
  }

  private interface Plan {
    Change make(ClusterModel model) throws IOException;
  }

  private CompletableFuture<Void> begin(String what, Plan plan) throws IOException {
    if (!changes.tryAcquire()) {
      throw new Refusal("Cannot " + what + ". Another change is still in progress.");
    }
    Change change;
    try {
      change = plan.make(watch.refresh());
    } catch (Refusal refusal) {
      changes.release();
      throw new Refusal("Cannot " + what + ". " + refusal.getMessage());
    } catch (IOException | RuntimeException failed) {
      changes.release();
      throw failed;
    }
    CompletableFuture<Void> done = new CompletableFuture<>();
    Thread.ofVirtual()
        .start(() -> {
          String failure;
          try {
            failure = run(what, change);
            if (failure != null) {
              watch.noteFailure(failure);
            }
            watch.refresh();
          } finally {
            changes.release();
          }
          var _ =
              failure == null
                  ? done.complete(null)
                  : done.completeExceptionally(new Refusal(failure));
        });
    return done;
  }

  /// Returns what has become of the change and why, or null if it is done.
  private @Nullable String run(String what, Change change) {
    Throwable failure = supervise(change);
    try {
      if (failure == null) {
        change.finish().run();
        return null;
      }
      return change.abort().run().tell(reason(failure));
    } catch (IOException | RuntimeException failed) {
      return "The attempt to " + what + " could not be completed or undone. " + reason(failed);
    }
  }

  private static String reason(Throwable failure) {
    return failure instanceof Refusal
        ? String.valueOf(failure.getMessage())
        : "The reason: " + failure.getMessage() + ".";
  }

  private @Nullable Throwable supervise(Change change) {
    FutureTask<Boolean> work =
        new FutureTask<>(() -> {
          change.work().run();
          return true;
        });
    Thread worker = Thread.ofVirtual().start(work);
    Throwable blocker = null;
    try {
      boolean hasEnded;
      do {
        hasEnded = worker.join(GUARD_PERIOD);
        try {
          change.guard().check(watch.refresh().withoutDelays());
        } catch (RuntimeException blocked) {
          blocker = blocked;
          worker.interrupt();
        }
      } while (!hasEnded);
      work.get();
      return null;
    } catch (ExecutionException failed) {
      // The fault says more than the error that it caused.
      return blocker == null ? failed.getCause() : blocker;
    } catch (InterruptedException interrupted) {
      worker.interrupt();
      return interrupted;
    }
  }
}
