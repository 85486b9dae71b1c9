package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.Texts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// A student of the toy course who makes random commits, and knows what they should earn at 10% per
/// late day.
final class GeneratedStudent {
  private static final String FILE = "week01-toy/src/main/java/dev/rediscover/toy/Counter.java";
  private static final List<String> METHODS =
      List.of("void reset()", "void add(int by)", "boolean isFull()");

  /// The solution of 1.1 lets the count overflow, which only the upgraded course notices.
  private static final List<String> RIGHT =
      List.of(
          "count = 0;",
          "if (by < 0) throw new IllegalArgumentException(); count += by;",
          "return count >= MOST;");

  private static final List<String> WRONG =
      List.of("count = 1;", "count += by;", "return count > MOST;");

  private enum Work {
    NONE,
    WRONG,
    RIGHT
  }

  private final Random random;
  private final StudentClone clone;
  private final Work[] work = {Work.NONE, Work.NONE, Work.NONE};
  private final List<String> story = new ArrayList<>();
  private boolean hasPrint = true;
  private double day = -2;
  private final double[] earned = new double[work.length];

  /// The share of the first commit with each exercise's code.
  private final Map<String, Double> shares = new HashMap<>();

  GeneratedStudent(Path folder, long seed) throws IOException {
    random = new Random(seed);
    clone = new StudentClone(folder);
    write();
    clone.commit(day);
    clone.git(day, "branch", "course");
  }

  /// Solves, breaks, resets or tidies something, and sometimes rebases on a new commit of the
  /// course.
  void commit() throws IOException {
    day += (1 + random.nextInt(5)) / 4.0;
    int exercise = random.nextInt(work.length);
    if (work[exercise] != Work.RIGHT) {
      work[exercise] = random.nextInt(5) == 0 ? Work.WRONG : Work.RIGHT;
    } else if (random.nextBoolean()) {
      work[exercise] = random.nextBoolean() ? Work.WRONG : Work.NONE;
    } else {
      hasPrint = !hasPrint;
    }
    write();
    clone.commit(day);
    story.add("day " + day + ": " + List.of(work) + (hasPrint ? " with a print" : ""));
    for (int i = 0; i < work.length; i++) {
      String code = i + " " + work[i] + " " + hasPrint;
      shares.putIfAbsent(code, 1 - Math.max(0, Math.ceil(day)) / 10);
      earned[i] = Math.max(earned[i], passes(i) ? shares.get(code) : 0);
    }
    if (random.nextInt(4) == 0) {
      clone.git(day, "switch", "course");
      Texts.write(clone.folder().resolve("NEWS.md"), "Day " + day);
      clone.commit(day);
      clone.git(day, "rebase", "course", "main");
      story.add("rebase");
    }
  }

  /// The sum of what each exercise earns in its best commit.
  double earned() {
    return Arrays.stream(earned).sum();
  }

  /// The tests of 1.2 call `add`, but with no negative number.
  private boolean passes(int exercise) {
    return work[exercise] == Work.RIGHT && (exercise != 2 || work[1] != Work.NONE);
  }

  private void write() {
    var text = new StringBuilder("package dev.rediscover.toy;\npublic final class Counter {\n");
    text.append("public static final int MOST = 100;\nprivate int count;\n");
    text.append("public int count() { return count; }\n");
    for (int i = 0; i < work.length; i++) {
      String print = hasPrint ? "System.out.println(count); " : "";
      String body =
          switch (work[i]) {
            case NONE ->
                "throw new UnsupportedOperationException(\"exercise 1." + i + ": write\");";
            case WRONG -> print + WRONG.get(i);
            case RIGHT -> print + RIGHT.get(i);
          };
      text.append("public " + METHODS.get(i) + " {\n" + body + "\n}\n");
    }
    Texts.write(clone.folder().resolve(FILE), text + "}\n");
  }

  @Override
  public String toString() {
    return clone.folder().getFileName() + " " + story;
  }
}
