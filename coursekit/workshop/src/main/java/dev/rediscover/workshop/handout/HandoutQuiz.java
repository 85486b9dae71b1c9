package dev.rediscover.workshop.handout;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.question.HuntLoader;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Draws the practice questions of weeks whose reference a handout lacks.
@NullMarked
final class HandoutQuiz {
  static final String SOURCES = "coursekit/quiz/src/main";

  private HandoutQuiz() {}

  /// The files that the quiz's `QuestionBank` reads, for a module's weeks up to `lastWeek`.
  static Map<String, byte[]> questions(CourseModule module, int lastWeek) {
    Map<String, String> sources = Texts.read(CourseModule.files(module.root().resolve(SOURCES)));
    String weeks = "[" + module.firstWeek() + module.lastWeek() + "]";
    sources.keySet().removeIf(path -> !path.matches("\\D+" + weeks + "?\\.java"));
    // The quiz is not a module, and the reference that it runs is on this program's class path.
    var loader =
        new HuntLoader(
            CompiledJar.compile("the quiz", sources, module), HandoutQuiz.class.getClassLoader());
    var files = new TreeMap<String, byte[]>();
    try {
      Method draw =
          loader.loadClass("dev.rediscover.quiz.QuestionBank").getDeclaredMethod("draw", int.class);
      draw.setAccessible(true);
      for (int week = module.firstWeek(); week <= Math.min(lastWeek, module.lastWeek()); week++) {
        files.put(
            "coursekit/quiz/questions/week" + week + ".ser", (byte[]) draw.invoke(null, week));
      }
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot draw the questions of " + module.name(), e);
    }
    return files;
  }
}
