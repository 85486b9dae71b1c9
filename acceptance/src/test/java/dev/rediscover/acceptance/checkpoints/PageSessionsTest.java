package dev.rediscover.acceptance.checkpoints;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.ResourceLock;

/// Follows the closing session of each core page of weeks 1 and 2, as a learner who has solved only
/// the core exercises up to that page.
@ResourceLock(PageValues.PORTS)
final class PageSessionsTest {
  private final LearnerClone clone = new LearnerClone();

  @TestFactory
  List<DynamicTest> corePage_endsWithASessionOnTheLearnersCode() throws IOException {
    var tests = new ArrayList<DynamicTest>();
    var path = new ArrayList<String>();
    for (int week : List.of(1, 2)) {
      for (String id : clone.corePath(week)) {
        path.add(id);
        Set<String> solved = Set.copyOf(path);
        tests.add(dynamicTest(id, () -> follow(id, clone.page(week, id + "-*.md"), solved)));
      }
    }
    assertThat(path).contains("1.0", "2.0");
    return tests;
  }

  private void follow(String id, String page, Set<String> solved) throws IOException {
    List<Transcript.Step> steps = Transcript.read(page);
    assertThat(steps).as("the session of " + id).isNotEmpty();
    clone.solve(solved, (_, source) -> source);
    clone.type("rm -rf data").succeed();

    String output = Terminals.follow(clone, steps);

    assertThat(output).doesNotContain(") threw ");
    if (page.contains("$ ./course serve")) {
      assertThat(output)
          .containsPattern("Yours, but not tested [^:]*:[\\s\\d.,]*" + Pattern.quote(id));
    }
  }
}
