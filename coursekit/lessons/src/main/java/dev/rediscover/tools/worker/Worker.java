package dev.rediscover.tools.worker;

import dev.rediscover.lessons.course.ModuleSources;
import dev.rediscover.tools.source.MemoryCompiler;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/// The main class of a worker process: takes a job, does it, tells what came of it, takes the next.
///
/// Thread: the worker's main thread; tests may have threads of their own.
public final class Worker {
  private static final String CLASS_PATH = "java.class.path";

  /// The second argument of a worker that is to warm up.
  static final String REHEARSE = "rehearse";

  /// Created on first use, because a learner's run compiles nothing.
  private MemoryCompiler compiler;

  private final Path scratch;

  /// The classpath that this process was started with.
  private final String own = System.getProperty(CLASS_PATH);

  /// The class files of the changed classes.
  private final List<Path> written = new ArrayList<>();

  private Worker(Path scratch) {
    this.scratch = scratch;
  }

  /// Serves jobs from the standard input until it ends.
  public static void main(String[] args) throws IOException {
    Parent.endWithIt();
    InputStream in = System.in;
    OutputStream out = System.out;
    // Tests may print and read what they like; the wire is not theirs.
    System.setIn(new ByteArrayInputStream(new byte[0]));
    System.setOut(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
    var jobs = new DataInputStream(new BufferedInputStream(in));
    var answers = new DataOutputStream(new BufferedOutputStream(out));
    var worker = new Worker(Path.of(args[0]).toAbsolutePath());
    if (args.length > 1 && args[1].equals(REHEARSE)) {
      Rehearsal.run();
    }
    boolean last = false;
    while (!last) {
      long number;
      try {
        number = jobs.readLong();
      } catch (IOException endOfInput) {
        break;
      }
      Job job = Messages.read(jobs, Job.class);
      last = worker.work(job, new Voice(answers, number));
      if (job.board()) {
        // The project's stages stop their servers in shutdown hooks.
        System.exit(0);
      }
    }
    // A test may have left threads behind.
    Runtime.getRuntime().halt(0);
  }

  private boolean work(Job job, Voice voice) throws IOException {
    boolean spent = job.ownProcess();
    System.setProperty("basedir", job.folder().toString());
    job.properties().forEach(System::setProperty);
    try (var printed = new LineOutput(voice::printed)) {
      if (job.board()) {
        passOn(new PrintStream(printed, false, StandardCharsets.UTF_8));
      }
      Map<String, byte[]> changed = compile(job, voice);
      if (changed != null) {
        try (URLClassLoader loader = loader(job, changed)) {
          var run = new TestRun(loader, job);
          if (job.listOnly()) {
            run.list().forEach(voice::listed);
          } else {
            var hung = new AtomicBoolean();
            run.run(
                voice::started,
                result -> {
                  voice.finished(result);
                  if (result.verdict() == TestResult.Verdict.TIMED_OUT) {
                    hung.set(true);
                  }
                });
            // Its thread still runs.
            spent |= hung.get();
          }
        }
      }
    } catch (RuntimeException | LinkageError e) {
      voice.say(Said.FAILED, Failures.text(e));
    }
    voice.say(Said.DONE, spent);
    return spent;
  }

  private static void passOn(PrintStream output) {
    System.setOut(output);
    System.setErr(output);
    // The parent waits without a limit, so a leftover thread must not keep this process alive.
    Thread.currentThread()
        .setUncaughtExceptionHandler((_, error) -> {
          try {
            output.println(Failures.text(error));
          } finally {
            Runtime.getRuntime().halt(1);
          }
        });
  }

  private URLClassLoader loader(Job job, Map<String, byte[]> changed) throws IOException {
    write(changed);
    if (job.ownProcess()) {
      return new URLClassLoader(new URL[0]);
    }
    // A test that starts a process of its own gives it this classpath.
    var entries = new ArrayList<String>(List.of(changedClasses(scratch).toString()));
    job.classpath().forEach(path -> entries.add(path.toString()));
    entries.add(own);
    System.setProperty(CLASS_PATH, String.join(File.pathSeparator, entries));
    String reloaded = job.properties().getOrDefault(Job.RELOADED_PACKAGE, "dev.rediscover");
    return new JobLoader(job.classpath(), changed, reloaded);
  }

  /// Puts the changed classes of this job in the place of the last one's.
  private void write(Map<String, byte[]> changed) throws IOException {
    for (Path file : written) {
      Files.delete(file);
    }
    written.clear();
    written.addAll(MemoryCompiler.write(changed, changedClasses(scratch)));
  }

  /// The folder that comes first on the classpath of a worker with one job.
  static Path changedClasses(Path scratch) {
    return scratch.resolve("changed");
  }

  /// The changed classes, or null if they don't compile.
  private Map<String, byte[]> compile(Job job, Voice voice) throws IOException {
    if (job.sources().isEmpty()) {
      return Map.of();
    }
    if (compiler == null) {
      compiler = new MemoryCompiler();
    }
    MemoryCompiler.Compiled compiled = compiler.compile(job.sources(), classpath(job));
    if (compiled.error().isEmpty() && Constants.differ(compiled.classes(), job.classpath())) {
      compiled = compiler.compile(everything(job), classpath(job));
    }
    String error = compiled.error();
    if (!error.isEmpty()) {
      voice.say(Said.NOT_COMPILED, error);
      return null;
    }
    return compiled.classes();
  }

  private static Map<String, String> everything(Job job) throws IOException {
    var all = new LinkedHashMap<String, String>();
    for (var source : new ModuleSources(job.allSources()).files().entrySet()) {
      all.put(source.getKey(), Files.readString(source.getValue()).replace("\r\n", "\n"));
    }
    all.putAll(job.sources());
    return all;
  }

  private List<File> classpath(Job job) {
    var files = new ArrayList<File>();
    job.classpath().forEach(path -> files.add(path.toFile()));
    for (String path : own.split(File.pathSeparator)) {
      files.add(new File(path));
    }
    return files;
  }

  /// What a worker says about one job.
  private record Voice(DataOutputStream out, long number) {
    void started(String test) {
      say(Said.STARTED, test);
    }

    void finished(TestResult result) {
      say(Said.FINISHED, result);
    }

    void printed(String line) {
      say(Said.PRINTED, line);
    }

    void listed(Listed listed) {
      say(Said.LISTED, listed);
    }

    void say(Said said, Object body) {
      synchronized (out) {
        try {
          out.writeLong(number);
          out.writeByte(said.ordinal());
          Messages.write(out, body);
        } catch (IOException e) {
          throw new UncheckedIOException("nobody listens", e);
        }
      }
    }
  }
}
