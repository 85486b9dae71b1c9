package dev.rediscover.grader.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rediscover.grader.course.Texts;
import dev.rediscover.tools.worker.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A finished run of [Grade#main] on a [GradingFolder], as `./course grade` starts it.
record GradeProcess(int status, String output) {
  static GradeProcess grade(GradingFolder folder) throws IOException {
    return run(folder, "1", "--submissions=" + folder.submissions());
  }

  /// Runs the command with only `--report`.
  static GradeProcess show(GradingFolder folder) throws IOException {
    return run(folder);
  }

  private static GradeProcess run(GradingFolder folder, String... options) throws IOException {
    var command = new ArrayList<>(List.of(JavaCommand.PROGRAM, "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of("-Dcourse.root=" + folder.course(), Grade.class.getName()));
    command.addAll(List.of(options));
    command.add("--report=" + folder.report());
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new GradeProcess(process.onExit().join().exitValue(), output);
  }

  /// Makes the course a clone of this release.
  static void checkOut(GradingFolder folder, String version) {
    Texts.write(folder.course().resolve("pom.xml"), "<version>" + version + "</version>");
  }

  /// Every folder in a tree, and every file with its bytes.
  static Map<Path, String> snapshot(Path tree) throws IOException {
    var contents = new TreeMap<Path, String>();
    try (Stream<Path> all = Files.walk(tree)) {
      for (Path path : all.toList()) {
        boolean isFolder = Files.isDirectory(path);
        contents.put(path, isFolder ? "/" : HexFormat.of().formatHex(Files.readAllBytes(path)));
      }
    }
    return contents;
  }

  /// The output's lines, without the padding of their columns.
  List<String> lines() {
    return output.lines().map(line -> line.replaceAll(" +", " ").strip()).toList();
  }
}
