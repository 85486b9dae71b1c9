package dev.rediscover.workshop.serve;

import static dev.rediscover.workshop.serve.LearnerCopy.COURSE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.tools.serve.ClassSet;
import dev.rediscover.tools.serve.MemberId;
import dev.rediscover.tools.serve.ServedProgram;
import dev.rediscover.tools.serve.ServerPart;
import dev.rediscover.tools.serve.StarterMethods;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ServerPartTest {
  @ParameterizedTest
  @EnumSource
  void layers_listExactlyTheExerciseMethodsThatTheServerCanReach(ServedProgram program)
      throws IOException {
    ClassSet classes = ClassSet.read(COURSE.resolve("final/target/classes"));
    classes.addAll(ClassSet.read(COURSE.resolve("coursekit/raft/target/classes")));
    var exercises = new LinkedHashMap<MemberId, String>();
    for (String week : LearnerCopy.WEEKS) {
      classes.addAll(LearnerCopy.reference(week));
      if (program.runsCodeOf(Path.of(week))) {
        exercises.putAll(StarterMethods.read(COURSE, COURSE.resolve(week), classes).exercises());
      }
    }
    var graph = new CallGraph(classes, program.mainClass().replace('.', '/'));
    List<ServerPart> parts = program.parts();

    assertThat(parts).flatMap(ServerPart::exercises).isSubsetOf(exercises.values());
    exercises.forEach((method, id) ->
        assertThat(parts.stream().anyMatch(part -> part.runs(method, id)))
            .as("layers.txt counts %s of %s", graph.pathTo(method), id)
            .isEqualTo(graph.reaches(method)));
  }
}
