package dev.rediscover.tools.source;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/// Compiles texts to classes without a file being written.
///
/// Thread: any one at a time.
/// Cost: some 100 ms for a file; what it knows of a classpath is kept for the next call with it.
public final class MemoryCompiler {
  private static final int ERRORS_SHOWN = 5;

  private final JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
  private final List<String> options = new ArrayList<>();
  private StandardJavaFileManager files;
  private List<File> filesClasspath = List.of();

  /// A compiler with the usual options.
  public MemoryCompiler() {
    this(List.of());
  }

  /// @param more options of `javac` beside the usual ones
  public MemoryCompiler(List<String> more) {
    options.addAll(List.of("-proc:none", "-nowarn", "-implicit:none", "-parameters"));
    options.addAll(JavaRelease.optionsIfNeeded());
    options.addAll(more);
  }

  /// The Java release that all code is compiled for. It equals `maven.compiler.release`, so code
  /// that compiles on a learner's newer JDK also compiles on the grader's.
  ///
  /// It is nested because `./course update` compiles this file without JSpecify.
  public static final class JavaRelease {
    public static final int FEATURE = 25;

    private JavaRelease() {}

    /// The options of `javac` that select the release.
    public static List<String> options() {
      return List.of("--release", String.valueOf(FEATURE));
    }

    /// The same, but nothing on that release's own JDK, which compiles faster without them.
    public static List<String> optionsIfNeeded() {
      return Runtime.version().feature() == FEATURE ? List.of() : options();
    }

    /// Differs between compilers that may accept different code, or write different classes.
    public static String stamp() {
      return Runtime.version() + String.join(" ", optionsIfNeeded());
    }
  }

  /// What came of a compilation.
  ///
  /// @param classes the class files by binary name; none if there was an error
  /// @param error what the compiler said; empty if all went well
  /// @param errors the same, one by one; empty also where the compiler itself failed
  public record Compiled(
      Map<String, byte[]> classes,
      String error,
      List<Diagnostic<? extends JavaFileObject>> errors) {}

  /// Writes classes, given by binary name, as files below a folder.
  ///
  /// @return the files
  public static List<Path> write(Map<String, byte[]> classes, Path folder) throws IOException {
    var files = new ArrayList<Path>();
    for (Map.Entry<String, byte[]> type : classes.entrySet()) {
      Path file = folder.resolve(type.getKey().replace('.', '/') + ".class");
      Files.createDirectories(file.getParent());
      files.add(Files.write(file, type.getValue()));
    }
    return files;
  }

  /// The classpath that this process runs on.
  public static List<File> ownClasspath() {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(File::new)
        .toList();
  }

  /// Compiles sources, given by path: `dev/rediscover/store/Dict.java`.
  public Compiled compile(Map<String, String> sources, List<File> classpath) {
    var diagnostics = new DiagnosticCollector<JavaFileObject>();
    var output = new HashMap<String, ByteArrayOutputStream>();
    var units = new ArrayList<JavaFileObject>();
    sources.forEach((path, text) -> units.add(SimpleJavaFileObject.forSource(uriOf(path), text)));
    var rest = new StringWriter();
    boolean done =
        javac
            .getTask(rest, new Memory(on(classpath), output), diagnostics, options, null, units)
            .call();
    if (!done) {
      List<Diagnostic<? extends JavaFileObject>> errors =
          diagnostics.getDiagnostics().stream()
              .filter(said -> said.getKind() == Diagnostic.Kind.ERROR)
              .toList();
      return new Compiled(Map.of(), errors(diagnostics, rest.toString()), errors);
    }
    var classes = new TreeMap<String, byte[]>();
    output.forEach((name, bytes) -> classes.put(name, bytes.toByteArray()));
    return new Compiled(classes, "", List.of());
  }

  private StandardJavaFileManager on(List<File> classpath) {
    if (files == null || !filesClasspath.equals(classpath)) {
      try {
        if (files != null) {
          files.close();
        }
        files = javac.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8);
        files.setLocation(StandardLocation.CLASS_PATH, classpath);
        filesClasspath = List.copyOf(classpath);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return files;
  }

  private static String errors(DiagnosticCollector<JavaFileObject> diagnostics, String rest) {
    var lines = new ArrayList<String>();
    for (Diagnostic<? extends JavaFileObject> error : diagnostics.getDiagnostics()) {
      if (error.getKind() == Diagnostic.Kind.ERROR && lines.size() < ERRORS_SHOWN) {
        String file = error.getSource() == null ? "" : error.getSource().getName();
        String where = file.substring(file.lastIndexOf('/') + 1) + ":" + error.getLineNumber();
        lines.add(where + ": " + error.getMessage(Locale.ROOT));
      }
    }
    return lines.isEmpty() ? "the compiler failed: " + rest : String.join("\n", lines);
  }

  /// Quotes the characters that a file name may contain but a URI may not, such as a space.
  private static URI uriOf(String path) {
    String quoted = URLEncoder.encode(path, StandardCharsets.UTF_8);
    return URI.create("string:///" + quoted.replace("+", "%20").replace("%2F", "/"));
  }

  private static final class Memory extends ForwardingJavaFileManager<StandardJavaFileManager> {
    private final Map<String, ByteArrayOutputStream> output;

    Memory(StandardJavaFileManager files, Map<String, ByteArrayOutputStream> output) {
      super(files);
      this.output = output;
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
        JavaFileManager.Location location,
        String className,
        JavaFileObject.Kind kind,
        FileObject sibling) {
      return new SimpleJavaFileObject(URI.create("mem:///" + className.replace('.', '/')), kind) {
        @Override
        public OutputStream openOutputStream() {
          var bytes = new ByteArrayOutputStream();
          output.put(className, bytes);
          return bytes;
        }
      };
    }
  }
}
