package dev.rediscover.grader.submission;

import dev.rediscover.grader.course.Texts;
import dev.rediscover.tools.source.MemoryCompiler;
import dev.rediscover.tools.worker.Messages;
import dev.rediscover.tools.worker.Parent;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// The main class of a process that compiles, one submission after the other: some sources take a compiler
/// forever, or all of its memory.
///
/// Its arguments are the class path. It answers each [Request] with a [Compiler.Compiled].
final class Compiling {
  private static final int ERRORS_SHOWN = 5;

  /// The sources by path.
  record Request(Map<String, String> sources) {}

  private Compiling() {}

  public static void main(String[] args) throws IOException {
    Parent.endWithIt();
    List<File> classpath = Arrays.stream(args).map(File::new).toList();
    var compiler = new MemoryCompiler();
    var in = new DataInputStream(new BufferedInputStream(System.in));
    var out = new DataOutputStream(new BufferedOutputStream(System.out));
    while (true) {
      Map<String, String> sources;
      try {
        sources = new TreeMap<>(Messages.read(in, Request.class).sources());
      } catch (EOFException done) {
        return;
      }
      MemoryCompiler.Compiled compiled = compiler.compile(sources, classpath);
      var classes = new TreeMap<>(compiled.classes());
      Messages.write(out, new Compiler.Compiled(classes, compiled.error(), errorsByFile(compiled)));
    }
  }

  private static Map<String, String> errorsByFile(MemoryCompiler.Compiled compiled) {
    var counts = new TreeMap<String, Integer>();
    var texts = new TreeMap<String, String>();
    for (var error : compiled.errors()) {
      String path = error.getSource() == null ? "" : error.getSource().getName().substring(1);
      if (!path.isEmpty() && counts.merge(path, 1, Integer::sum) <= ERRORS_SHOWN) {
        String place = Texts.fileName(path) + ":" + error.getLineNumber();
        texts.merge(path, place + ": " + error.getMessage(Locale.ROOT), (a, b) -> a + "\n" + b);
      }
    }
    return texts;
  }
}
