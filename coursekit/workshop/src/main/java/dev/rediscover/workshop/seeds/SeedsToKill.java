package dev.rediscover.workshop.seeds;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Refusal;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.mutant.Editor;
import dev.rediscover.grader.mutant.Mutant;
import dev.rediscover.grader.mutant.MutantFile;
import dev.rediscover.grader.workbench.Workbench;
import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.tools.cli.Labs;
import dev.rediscover.tools.options.Arguments;
import dev.rediscover.tools.options.AuthorOptions;
import dev.rediscover.tools.source.MemoryCompiler;
import dev.rediscover.tools.worker.JavaCommand;
import dev.rediscover.tools.worker.Job;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Runs a week's lab on each wrong solution of its package, and prints a table: how many seeds the
/// simulator takes to find it. A test of n seeds finds a mistake for sure only if that is n / 5 or less.
/// The book gets a file of it: `coursekit/workshop/target/course/kills/week03-ReplicationLab.txt`.
///
/// The lab is started with `rates` and the number of seeds. It answers with a line for each scenario: its
/// name, the seeds to a find (0 for none), and whatever else, with tabs between them.
public final class SeedsToKill {
  private static final long PATIENCE_SECONDS = 300;

  private final CourseModule module;

  private final String lab;
  private final String seeds;
  private final MemoryCompiler compiler = new MemoryCompiler();
  private final List<File> classpath = new ArrayList<>();

  private SeedsToKill(CourseModule module, Job job, String lab, String seeds) {
    this.module = module;

    this.lab = lab;
    this.seeds = seeds;
    job.classpath().forEach(path -> classpath.add(path.toFile()));
    classpath.addAll(MemoryCompiler.ownClasspath());
  }

  /// Takes the [AuthorOptions.Seeds].
  public static void main(String[] args) throws IOException, InterruptedException {
    var options = Arguments.parse(new AuthorOptions.Seeds(), args);
    Course course = Course.at(Arguments.root());
    try (var bench = new Workbench(course, 1, 1)) {
      Labs.Lab lab = Labs.find(course.root()).get(options.lab);
      if (lab == null) {
        throw Refusal.of("There is no lab %s.", options.lab);
      }
      CourseModule module = course.only(lab.module().getFileName().toString()).modules().getFirst();
      String seeds = String.valueOf(options.seeds);
      new SeedsToKill(module, bench.job(module), lab.className(), seeds).run();
    } catch (IllegalArgumentException e) {
      Refusal.end(e.getMessage());
    }
  }

  private void run() throws IOException, InterruptedException {
    System.out.println("| the mistake | seeds that it takes |\n|---|---|");
    String folder = lab.substring(0, lab.lastIndexOf('.')).replace('.', '/') + "/";
    String name = module.key() + "-" + lab.substring(lab.lastIndexOf('.') + 1) + ".txt";
    Path forTheBook = module.root().resolve("coursekit/workshop/target/course/kills").resolve(name);
    var report = new StringBuilder();
    for (Mutant mutant : MutantFile.of(module).mutants()) {
      Map<String, String> changed = changed(mutant);
      if (changed.keySet().stream().allMatch(file -> file.startsWith(folder))
          && mutant.death() != Mutant.Death.TIMEOUT) {
        String found = found(changed);
        System.out.printf(Locale.ROOT, "| %s | %s |%n", mutant.mistake(), found);
        report.append("mistake: ").append(mutant.mistake()).append('\n');
        report.append("seeds: ").append(found).append("\n\n");
        // Each time: it takes minutes, and somebody may stop it.
        Texts.write(forTheBook, report.toString());
      }
    }
  }

  private Map<String, String> changed(Mutant mutant) {
    try {
      return Editor.apply(module, mutant.edits());
    } catch (Editor.DoesNotFit e) {
      throw new IllegalArgumentException(mutant.where() + ": " + e.getMessage(), e);
    }
  }

  private String found(Map<String, String> changed) throws IOException, InterruptedException {
    MemoryCompiler.Compiled compiled = compiler.compile(changed, classpath);
    if (!compiled.error().isEmpty()) {
      return "does not compile";
    }
    Path folder = Files.createTempDirectory("seeds");
    try {
      MemoryCompiler.write(compiled.classes(), folder);
      return runLab(folder);
    } finally {
      TemporaryFiles.delete(folder);
    }
  }

  private String runLab(Path changed) throws IOException, InterruptedException {
    String all =
        classpath.stream().map(File::getPath).collect(Collectors.joining(File.pathSeparator));
    Path output = Files.createTempFile("seeds", ".txt");
    Process process =
        new ProcessBuilder(
                JavaCommand.PROGRAM, "-cp", changed + File.pathSeparator + all, lab, "rates", seeds)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      boolean isOver = process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS);
      String said = Files.readString(output, StandardCharsets.UTF_8);
      if (isOver && process.exitValue() != 0) {
        throw new IllegalStateException("The lab did not run to its end:\n" + said);
      }
      return table(said) + (isOver ? "" : " (and then it did not end)");
    } finally {
      process.destroyForcibly();
      Files.delete(output);
    }
  }

  private static String table(String said) {
    return said.lines()
        .map(line -> line.split("\t"))
        .map(parts -> parts.length < 2 ? parts[0] : parts[0] + " " + count(parts[1]))
        .collect(Collectors.joining(", "));
  }

  private static String count(String seeds) {
    return seeds.equals("0.0") ? "-" : seeds;
  }
}
