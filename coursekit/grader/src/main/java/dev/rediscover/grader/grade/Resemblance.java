package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.report.Alike;
import dev.rediscover.grader.submission.ServerSources;
import dev.rediscover.lessons.course.SharedRaft;
import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.tools.source.SourceMembers;
import dev.rediscover.tools.worker.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;

/// Looks for submissions that resemble each other more than the exercise explains.
///
/// JPlag does the work, in a program of its own (`coursekit/alike`): its licence is the GPL, and no module of
/// ours stands on it. Maven fetches it when it is first used.
final class Resemblance {
  /// Below this share, two honest solutions of the same exercise resemble each other as much.
  private static final double SHARE_MIN = 0.5;

  private static final Comparator<Alike> BY_SHARE = Comparator.comparingDouble(Alike::share);

  private Resemblance() {}

  /// @param pairs those that resemble each other most first
  /// @param leftOut a line for each submission or file that was not compared
  record Found(List<Alike> pairs, List<String> leftOut) {}

  /// Compares submissions, which are given by name.
  static Found find(CourseModule module, Map<String, CountedFiles> sources) throws IOException {
    // JPlag knows each variant of a submission by its index in this list.
    var owners = new ArrayList<String>();
    var leftOut = new TreeSet<String>();
    StarterTree tree = StarterTree.of(module);
    Path scratch = Files.createTempDirectory("rediscover-alike");
    try {
      Path given = scratch.resolve("given");
      Map<String, String> base = baseCode(module);
      base.forEach((path, text) -> Texts.write(given.resolve(path), text));
      Path all = Files.createDirectory(scratch.resolve("submissions"));
      sources.forEach((name, counted) -> {
        for (Map<String, String> files : counted.variants(tree)) {
          Path own = all.resolve(String.valueOf(owners.size()));
          owners.add(name);
          ServerSources.without(files)
              .forEach((path, text) -> {
                String code = comparable(text);
                if (base.containsValue(code)) {
                  return;
                }
                if (parses(code)) {
                  Texts.write(own.resolve(inAscii(path, "_")), code);
                } else {
                  leftOut.add(name + ": " + path + " has a syntax error, so it was not compared");
                }
              });
        }
      });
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
      List<Alike> pairs = pairs(lines, owners);
      var uncompared = new TreeSet<>(sources.keySet());
      pairs.forEach(pair -> uncompared.removeAll(Set.of(pair.one(), pair.other())));
      String why =
          pairs.isEmpty()
              ? "fewer than two submissions have enough Java code that JPlag can read"
              : "it has too little Java code of its own that JPlag can read";
      uncompared.forEach(
          name -> leftOut.add(name + ": " + module.name() + " was not compared, because " + why));
      return new Found(
          pairs.stream().filter(pair -> pair.share() >= SHARE_MIN).toList(), List.copyOf(leftOut));
    } finally {
      TemporaryFiles.delete(scratch);
    }
  }

  /// The files that students were given.
  static Map<String, String> baseCode(CourseModule module) {
    var base = new TreeMap<>(StarterTree.of(module).starterTexts());
    if (module.isProject()) {
      base.putAll(Texts.read(SharedRaft.givenSources(module.root())));
      base.put(
          "copied/CommitGuard.java", Texts.read(module.root().resolve(SharedRaft.GUARD_SOURCE)));
    }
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

  /// JPlag drops a whole submission if one of its files has a syntax error.
  private static boolean parses(String code) {
    try {
      return SourceMembers.isWhole(code);
    } catch (StackOverflowError | IllegalStateException deeplyNested) {
      return false;
    }
  }

  /// Each pair of submissions once, with the similarity of its closest variants.
  private static List<Alike> pairs(List<String> lines, List<String> owners) {
    var pairs = new LinkedHashMap<Set<String>, Alike>();
    for (String line : lines) {
      String[] words = line.split("\t");
      if (words.length == 3) {
        String one = owners.get(Integer.parseInt(words[1]));
        String other = owners.get(Integer.parseInt(words[2]));
        if (!one.equals(other)) {
          var pair = new Alike(one, other, Double.parseDouble(words[0]));
          pairs.merge(Set.of(one, other), pair, BinaryOperator.maxBy(BY_SHARE));
        }
      }
    }
    return pairs.values().stream().sorted(BY_SHARE.reversed()).toList();
  }

  private static String maven() {
    return File.separatorChar == '\\' ? "mvn.cmd" : "mvn";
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
