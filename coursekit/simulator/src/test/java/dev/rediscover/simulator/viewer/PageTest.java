package dev.rediscover.simulator.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.simulator.Display;
import dev.rediscover.simulator.Violation;
import dev.rediscover.simulator.run.Broken;
import dev.rediscover.simulator.run.Coverage;
import dev.rediscover.simulator.run.RunResult;
import dev.rediscover.simulator.trace.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PageTest {
  @Test
  void scenarioText_isEscaped(@TempDir Path folder) throws IOException {
    var trace = new Trace(new Display() {});
    trace.row(-1, Trace.Kind.REQUEST, "</script>\"&'\u0007\ud83d");
    trace.endStep(null, true);
    var broken = new Broken("<b>rule</b>", new Violation("<i>", "&"), null);
    var result = new RunResult(1, 2, 3, 4, new Coverage(), broken);
    Path file = folder.resolve("trace.html");
    new Page("<name>", result, trace, 3, List.of("<step>", "é\"'\0"), 1, "").write(file);
    String page = Files.readString(file);

    assertThat(page)
        .contains("\\u003c/script\\u003e\\\"\\u0026\\u0027\\u0007")
        .contains("&lt;b&gt;rule", "&lt;step&gt;", "é&quot;&apos;·");
    assertThat(page).doesNotContain("<name>", "<step>", "<b>rule", "</script>\"");
  }
}
