package dev.rediscover.lessons.build;

import dev.rediscover.lessons.NotDone;
import dev.rediscover.lessons.course.CourseCommand;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Runs JMH for `./course lab`, and fails if a measurement does. JMH itself prints the exception,
/// goes on with the next measurement, and exits with status 0.
///
/// JMH measures in other JVMs and passes their exceptions on only as text, so this class reads its
/// output. It replaces the stack trace of an unsolved exercise with one line.
@NullMarked
public final class BenchMain extends OutputStream {
  private static final String FAILURE = "<failure>";

  private final PrintStream out = System.out;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final SortedSet<String> unsolved = new TreeSet<>();
  private boolean isInHiddenTrace;
  private boolean hasFailed;

  private BenchMain() {}

  /// @param arguments those of JMH, which is on the class path of the modules with benchmarks
  public static void main(String[] arguments) throws ReflectiveOperationException {
    var filter = new BenchMain();
    System.setOut(new PrintStream(filter, true, System.out.charset()));
    Class.forName("org.openjdk.jmh.Main")
        .getMethod("main", String[].class)
        .invoke(null, (Object) arguments);
    if (filter.hasFailed) {
      filter.printCause();
      System.exit(1);
    }
  }

  @Override
  public synchronized void write(int b) {
    line.write(b);
    if (b == '\n') {
      print(line.toString(out.charset()));
      line.reset();
    }
  }

  private void print(String text) {
    hasFailed |= text.contains(FAILURE);
    Optional<NotDone> placeholder = NotDone.quotedIn(text.strip());
    if (placeholder.isPresent()) {
      unsolved.add(placeholder.get().exercise());
      out.println("Not written yet: exercise " + placeholder.get().exercise());
      isInHiddenTrace = true;
    } else if (!isInHiddenTrace || !text.startsWith("\t")) {
      out.print(text);
      isInHiddenTrace = false;
    }
  }

  private synchronized void printCause() {
    out.println();
    if (unsolved.isEmpty()) {
      out.println("The benchmark has failed. The exception follows " + FAILURE + " above.");
    } else {
      String noun = unsolved.size() == 1 ? "exercise " : "exercises ";
      out.println(
          "The benchmark runs your code, so solve "
              + noun
              + String.join(", ", unsolved)
              + " first.");
      out.println("To measure the reference, use " + CourseCommand.of("lab", "--reference") + ".");
    }
  }
}
