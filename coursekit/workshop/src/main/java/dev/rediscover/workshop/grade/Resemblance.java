package dev.rediscover.workshop.grade;

import dev.rediscover.lessons.SharedRaft;
import dev.rediscover.lessons.source.TemporaryFiles;
import dev.rediscover.lessons.worker.JavaCommand;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.report.Alike;
import dev.rediscover.workshop.starter.StarterTree;
import dev.rediscover.workshop.submission.ServerSources;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Looks for submissions that resemble each other more than the exercise explains.
///
/// JPlag does the work, in a program of its own (`coursekit/alike`): its licence is the GPL, and no module of
/// ours stands on it. Maven fetches it when it is first used.
final class Resemblance {
  /// Below this share, two honest solutions of the same exercise resemble each other as much.
  private static final double SHARE_MIN = 0.5;

  private Resemblance() {}

  /// The pairs, those that resemble each other most first.
  ///
  /// @param sources the files of each submission, by its name
  static List<Alike> find(CourseModule module, Map<String, Map<String, String>> sources)
      throws IOException {
    List<String> submissions = List.copyOf(sources.keySet());
    Path scratch = Files.createTempDirectory("rediscover-alike");
    try {
      Path given = scratch.resolve("given");
      Map<String, String> base = baseCode(module);
      base.forEach((path, text) -> Texts.write(given.resolve(path), text));
      Path all = Files.createDirectory(scratch.resolve("submissions"));
      for (int i = 0; i < submissions.size(); i++) {
        Path own = all.resolve(String.valueOf(i));
        ServerSources.without(sources.get(submissions.get(i)))
            .forEach((path, text) -> {
              String code = comparable(text);
              if (!base.containsValue(code)) {
                Texts.write(own.resolve(inAscii(path, "_")), code);
              }
            });
      }
      Path program = module.root().resolve("coursekit/alike");
      Path classpath = scratch.resolve("classpath.txt");
      run(
          List.of(
              maven(),
              "-B",
              "-q",
              "-f",
              program.resolve("pom.xml").toString(),
              "dependency:build-classpath",
              "-Dmdep.outputFile=" + classpath),
          "Maven can't fetch JPlag");

      List<String> lines =
          run(
              List.of(
                  JavaCommand.PROGRAM,
                  "-cp",
                  Files.readString(classpath).strip(),
                  program.resolve("Similar.java").toString(),
                  all.toString(),
                  given.toString()),
              "JPlag failed");
      return pairs(lines, submissions);
    } finally {
      TemporaryFiles.delete(scratch);
    }
  }

  /// The files that students were given, in the current version or a retired one.
  static Map<String, String> baseCode(CourseModule module) {
    var base = new TreeMap<>(StarterTree.of(module).starterTexts());
    if (module.isProject()) {
      base.putAll(Texts.read(SharedRaft.givenSources(module.root())));
    }
    module
        .retired()
        .sources()
        .forEach((path, file) -> base.put("earlier/" + path, Texts.read(file)));
    base.replaceAll((_, text) -> comparable(text));
    return base;
  }

  private static String comparable(String source) {
    return inAscii(source.strip(), "x");
  }

  /// JPlag guesses how a text is encoded, and leaves out whoever has a name that it can't read then. It doesn't
  /// compare names.
  private static String inAscii(String text, String other) {
    return text.replaceAll("[^\\p{ASCII}]", other);
  }

  private static List<Alike> pairs(List<String> lines, List<String> submissions) {
    var pairs = new ArrayList<Alike>();
    for (String line : lines) {
      String[] words = line.split("\t");
      if (words.length == 3 && Double.parseDouble(words[0]) >= SHARE_MIN) {
        pairs.add(
            new Alike(
                submissions.get(Integer.parseInt(words[1])),
                submissions.get(Integer.parseInt(words[2])),
                Double.parseDouble(words[0])));
      }
    }
    return pairs;
  }

  private static String maven() {
    boolean isWindows = File.separatorChar == '\\';
    String program = isWindows ? "mvn.cmd" : "mvn";
    String home = System.getProperty("maven.home", "");
    return home.isEmpty() ? program : Path.of(home, "bin", program).toString();
  }

  private static List<String> run(List<String> command, String failure) throws IOException {
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.start();
    process.getOutputStream().close();
    List<String> lines = process.inputReader().readAllLines();
    if (process.onExit().join().exitValue() != 0) {
      throw new IllegalArgumentException(failure + ":\n" + String.join("\n", lines));
    }

    return lines;
  }
}
