package dev.rediscover.workshop.lint;

import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.tools.build.ChangedFiles;
import dev.rediscover.tools.source.MemoryCompiler.JavaRelease;
import dev.rediscover.workshop.format.JavaStyle;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.NullMarked;

/// Compiles every file in the [LintScope] with Error Prone, treating warnings as errors. Main
/// sources must be `@NullMarked`, which makes NullAway check them. All files must be formatted,
/// and all but the learner's must pass [ForbiddenApis].
///
/// Thread: main. A second thread checks the format, and then compiles the server's files.
@NullMarked
public final class Lint {
  private static final int COLUMNS_MAX = 100;

  private static final String PLUGIN =
      String.join(
          " ",
          "-Xplugin:ErrorProne",
          "-Xep:NullAway:ERROR",
          "-XepOpt:NullAway:OnlyNullMarked=true",
          "-XepOpt:NullAway:JSpecifyMode=true",
          // Netty and CompletableFuture return a future from every call that adds a callback.
          "-Xep:FutureReturnValueIgnored:OFF",
          // A comment may consist of tags only.
          "-Xep:MissingSummary:OFF",
          // The suggested replacement needs Guava.
          "-Xep:StringSplitter:OFF");

  private Lint() {}

  /// Exits with status 1 if there is a finding. The modules must have been compiled.
  ///
  /// @param args nothing, or a commit, to check only the files that differ from it
  public static void main(String[] args) throws IOException {
    UnaryOperator<List<Path>> select =
        args.length == 0 ? all -> all : ChangedFiles.since(Repository.root(), args[0])::among;
    CompletableFuture<List<String>> format =
        CompletableFuture.supplyAsync(() ->
            select.apply(Repository.javaFiles()).stream().flatMap(Lint::checkFormat).toList());
    List<Path> linted = LintScope.lintedFiles();
    List<Path> files = LintScope.compilable(select.apply(linted), linted, classFolders());
    List<String> findings = new ArrayList<>();
    for (Path file : files) {
      findings.addAll(checkText(LintScope.name(file), Files.readAllLines(file)));
    }
    Path output = Repository.root().resolve("target/lint");
    TemporaryFiles.delete(output);
    Files.createDirectories(output);
    Path server = Repository.root().resolve("final");
    List<Path> ofServer = files.stream().filter(file -> file.startsWith(server)).toList();
    List<Path> others = files.stream().filter(file -> !file.startsWith(server)).toList();
    CompletableFuture<Boolean> serverCompiles =
        format.thenApplyAsync(_ -> Unchecked.get(() -> compile(ofServer, output)));
    boolean othersCompile = compile(others, output);
    boolean compiles = serverCompiles.join() && othersCompile;
    // Some new files, such as the acceptance tests, are compiled only here.
    findings.addAll(ForbiddenApis.check(output));
    for (String folder : classFolders()) {
      findings.addAll(ForbiddenApis.check(Path.of(folder)));
    }
    findings.addAll(format.join());
    findings.forEach(System.out::println);
    boolean isClean = compiles && findings.isEmpty();
    System.out.println("lint: " + files.size() + " files, " + (isClean ? "clean" : "see above"));
    System.exit(isClean ? 0 : 1);
  }

  private static Stream<String> checkFormat(Path file) {
    return checkFormat(LintScope.name(file), Texts.read(file)).stream();
  }

  static Optional<String> checkFormat(String name, String source) {
    try {
      return JavaStyle.formatted(source).equals(source)
          ? Optional.empty()
          : Optional.of(name + ": run `./course author format`");
    } catch (IllegalArgumentException syntaxError) {
      return Optional.of(name + ":" + syntaxError.getMessage());
    }
  }

  /// The findings that need no compiler.
  static List<String> checkText(String name, List<String> lines) {
    List<String> findings = new ArrayList<>();
    // An annotation on a package would also apply to the exempt files in it.
    boolean isClass = !name.endsWith("/package-info.java");
    // These packages are marked instead, because their classes must compile without JSpecify.
    boolean needsMark = name.matches(".*/tools/(update|history)/.*") ? !isClass : isClass;
    if (needsMark && name.contains("/src/main/") && !lines.contains("@NullMarked")) {
      findings.add(name + ": a new main source must be @NullMarked");
    }
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).length() > COLUMNS_MAX && !lines.get(i).startsWith("import ")) {
        findings.add(name + ":" + (i + 1) + ": longer than " + COLUMNS_MAX + " columns");
      }
    }
    return findings;
  }

  private static boolean compile(List<Path> files, Path output) throws IOException {
    if (files.isEmpty()) {
      return true;
    }
    String ownClassPath = System.getProperty("java.class.path");
    List<String> classPath = new ArrayList<>(List.of(ownClassPath));
    classPath.addAll(classFolders());
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-XDcompilePolicy=simple",
                "--should-stop=ifError=FLOW",
                "-XDaddTypeAnnotationsToSymbol=true",
                "-implicit:none",
                "-proc:none",
                "-Xmaxwarns",
                "1000",
                "-processorpath",
                ownClassPath,
                PLUGIN,
                "-classpath",
                String.join(File.pathSeparator, classPath),
                "-d",
                output.toString()));
    arguments.addAll(JavaRelease.optionsIfNeeded());
    // With -Werror, the compiler would stop after the first class that has a warning.
    var diagnostics = new DiagnosticCollector<JavaFileObject>();
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
      var sources = manager.getJavaFileObjectsFromPaths(files);
      boolean isCompiled =
          compiler.getTask(null, manager, diagnostics, arguments, null, sources).call();
      diagnostics.getDiagnostics().forEach(System.err::println);
      return isCompiled
          && diagnostics.getDiagnostics().stream()
              .allMatch(diagnostic -> diagnostic.getKind() == Diagnostic.Kind.NOTE);
    }
  }

  private static List<String> classFolders() {
    List<Path> modules = new ArrayList<>();
    for (String name : List.of("final", "benchmark", "embedded", "plugin-api")) {
      modules.add(Repository.root().resolve(name));
    }
    for (String parent : List.of("coursekit", "solutions")) {
      modules.addAll(FileBytes.list(Repository.root().resolve(parent)));
    }
    return modules.stream()
        .flatMap(module -> Stream.of("target/classes", "target/test-classes").map(module::resolve))
        .filter(Files::isDirectory)
        .map(Path::toString)
        .toList();
  }
}
