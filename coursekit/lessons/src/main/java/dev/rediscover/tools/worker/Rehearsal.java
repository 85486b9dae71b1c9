package dev.rediscover.tools.worker;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// Warms up a worker that watch mode has started ahead of the next save.
@NullMarked
final class Rehearsal {
  /// Running it loads JUnit.
  static final class Empty {
    @Test
    void runs() {}
  }

  private Rehearsal() {}

  /// Loads JUnit and Gson, but no class of the module, because the next save changes those.
  static void run() throws IOException {
    List<String> test = List.of(Empty.class.getName() + "#runs");
    var results = new ArrayList<TestResult>();
    new TestRun(Rehearsal.class.getClassLoader(), test).run(_ -> {}, results::add);
    var bytes = new ByteArrayOutputStream();
    var out = new DataOutputStream(bytes);
    Messages.write(out, Job.on(Path.of(""), List.of(), Path.of(""), List.of()));
    Messages.write(out, results);
    Messages.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())), Job.class);
  }
}
