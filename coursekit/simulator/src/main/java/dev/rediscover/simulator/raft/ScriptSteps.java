package dev.rediscover.simulator.raft;

import dev.rediscover.lessons.Check;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The steps of a scripted example so far, which become the `did` row of its failure screen.
@NullMarked
public final class ScriptSteps {
  private final List<String> steps = new ArrayList<>();

  public void add(String step) {
    steps.add(step);
  }

  /// Starts a check that shows the steps.
  public Check rule(String rule) {
    return Check.rule(rule).did(steps.toArray(String[]::new));
  }

  /// Runs the node's code, and adds the steps to any failure in it.
  public void run(Runnable code) {
    try {
      code.run();
    } catch (RaftRule.Broken broken) {
      fail(broken.rule.text(), broken.expected, broken.got);
    } catch (RuntimeException | StackOverflowError thrown) {
      // The crash screen shows the steps of the check that was started last.
      rule("a node must not throw an exception, whatever input it receives");
      throw thrown;
    }
  }

  void fail(String rule, String expected, String got) {
    rule(rule).expectThat(expected, Object.class, _ -> false).got(new Text(got));
  }

  /// A description, which a screen prints without quotes.
  private record Text(String text) {
    @Override
    public String toString() {
      return text;
    }
  }
}
