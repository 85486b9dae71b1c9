package dev.rediscover.simulator.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.simulator.Display;
import dev.rediscover.simulator.Violation;
import dev.rediscover.simulator.run.Broken;
import dev.rediscover.simulator.run.Coverage;
import dev.rediscover.simulator.run.RunResult;
import dev.rediscover.simulator.trace.Trace;
import java.util.List;
import org.junit.jupiter.api.Test;

class PageTest {
  @Test
  void scenarioText_isEscaped() {
    var trace = new Trace(new Display() {});
    trace.row(-1, Trace.Kind.REQUEST, "</script>\"&'\u0007");
    trace.endStep(null, true);
    var broken = new Broken("<b>rule</b>", new Violation("<i>", "&"), null);
    var result = new RunResult(1, 2, 3, 4, new Coverage(), broken);
    String page = new Page("<name>", result, trace, 3, List.of("<step>"), 1, "").html();

    assertThat(page).contains("\\u003c/script>\\u0022&'\\u0007", "&lt;b&gt;rule", "&lt;step&gt;");
    assertThat(page).doesNotContain("<name>", "<step>", "<b>rule", "</script>\"");
  }
}
