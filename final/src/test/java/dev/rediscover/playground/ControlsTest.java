package dev.rediscover.playground;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.web.ClusterModel;
import dev.rediscover.web.NodeState;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A fault in the middle of a change, which real nodes would finish too soon for.
@Timeout(60)
final class ControlsTest {
  /// Its additions wait for something that never happens.
  private static final class StuckPlayground extends Playground {
    final List<Boolean> outcomes = new CopyOnWriteArrayList<>();
    volatile boolean isDown;

    StuckPlayground() {
      super(PlaygroundOptions.parse("--cluster"));
    }

    @Override
    Change add(ClusterModel model, NodeState primary) {
      return new Change(
          _ -> {
            if (isDown) {
              throw new Refusal("7000 is stopped.");
            }
          },
          () -> operator.await("nothing", () -> false),
          () -> outcomes.add(true),
          () -> {
            outcomes.add(false);
            return Change.Outcome.undone("The addition");
          });
    }

    @Override
    Change join(ClusterModel model, NodeProcess node) {
      throw new UnsupportedOperationException();
    }

    @Override
    boolean start() {
      throw new UnsupportedOperationException();
    }

    @Override
    void restart(NodeProcess node) {
      throw new UnsupportedOperationException();
    }

    @Override
    void cut(NodeProcess node, boolean yes) {
      throw new UnsupportedOperationException();
    }

    @Override
    Change remove(ClusterModel model, NodeState node) {
      throw new UnsupportedOperationException();
    }

    @Override
    Change move(ClusterModel model, int slot, NodeState target) {
      throw new UnsupportedOperationException();
    }

    @Override
    Set<String> removed() {
      return Set.of();
    }
  }

  @Test
  void change_excludesOthers_untilAFaultEndsIt() throws IOException {
    var playground = new StuckPlayground();
    var controls = new Controls(playground);
    CompletableFuture<Void> first = controls.add(null);
    assertThatThrownBy(() -> controls.add(null).join())
        .hasMessage("Cannot add a node. Another change is still in progress.");

    playground.isDown = true;
    assertThatThrownBy(first::join)
        .hasRootCauseMessage("The addition was undone. 7000 is stopped.");
    assertThat(playground.outcomes).containsExactly(false);
    assertThatThrownBy(() -> controls.remove("gone").join())
        .hasMessage("Cannot remove the node. There is no such node.");
  }
}
