package dev.rediscover.tools.mock;

import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.tools.mock.Question.Level;
import dev.rediscover.tools.mock.Question.Source;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// A design question of release 1.2.0 that is now part of a design round. A learner's history may
/// still end with it, and the keywords that selected it now select the round.
///
/// @param design the ID of the round
@NullMarked
record MovedQuestion(Question question, String design) {
  private static final String PAGE = "exercises/system-design.md";

  static final List<MovedQuestion> ALL =
      List.of(
          of(
              "A cache in front of a database",
              "Our database answers in 20 milliseconds, and we have 50,000 reads per second."
                  + " Design a cache for it.",
              "distributed-cache"),
          of(
              "Replication and failover",
              "Our orders live on one machine. If it fails, we lose everything since last night's"
                  + " backup. Make it highly available.",
              "key-value-store"),
          of(
              "Sharding and rebalancing",
              "We have four cache servers and need a fifth. The last time we added one, the hit"
                  + " ratio collapsed for an hour. Design a scheme that can grow.",
              "distributed-cache"));

  private static MovedQuestion of(String heading, String text, String design) {
    var source = new Source(heading, PAGE, Set.of(), PAGE + "#" + Lesson.anchor(heading));
    var question = new Question(Level.HARD, source, "\"" + text + "\"", "", "", List.of());
    return new MovedQuestion(question, design);
  }

  String notice() {
    return "\"" + question.source().topic() + "\" is now part of the design round " + design + ".";
  }
}
