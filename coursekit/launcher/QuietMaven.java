import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Runs Maven for `./course`, in the repository's root:
/// `java coursekit/launcher/QuietMaven.java mvn ARGUMENTS`.
/// A failed download is reported in one line, and Maven's report goes to a file that the doctor
/// reads. All other output is passed on. This is a source file because it builds the tools.
@SuppressWarnings("DefaultPackage") // It is run as a source file.
public final class QuietMaven {
  private static final Path LOG = Path.of("target", "failed-download.log");
  private static final Pattern PROBLEM = Pattern.compile("\\[(WARNING|ERROR|FATAL)]");
  private static final Pattern FAILED_DOWNLOAD =
      Pattern.compile(
          "(?:(?:Could not (?:transfer|find)|in offline mode and the) artifact "
              + "| (?=\\S+ (?:was not found in|failed to transfer from) ))"
              + "(?!dev\\.rediscover)([\\w.-]+:[\\w.:-]+)");

  /// Some versions of Maven reset the terminal's colors even in batch mode, when they start and
  /// exit, with no line break.
  private static final Pattern LEADING_RESETS = Pattern.compile("^(\\e\\[0?m)+");

  private QuietMaven() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path root = Path.of("").toAbsolutePath();
    FutureDates.reset(root, System.currentTimeMillis());
    System.exit(run(root, List.of(arguments)));
  }

  /// Runs Maven on this JDK, and returns its exit status.
  static int run(Path root, List<String> arguments) throws IOException, InterruptedException {
    Path log = root.resolve(LOG);
    String jdk = System.getProperty("java.home");
    var command = new ArrayList<>(arguments);
    command.addAll(1, List.of("-B", "-q"));
    if (Files.exists(log)) {
      // Maven would otherwise remember for a day that a mirror lacked a file.
      command.add("-U");
    }
    var builder = new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", jdk);
    Process maven;
    try {
      maven = builder.start();
    } catch (IOException missing) {
      System.out.println("Maven is missing: install version 3.8 or later.");
      System.out.println(missing.getMessage());
      return 1;
    }
    var hook = new Thread(() -> stop(maven));
    Runtime.getRuntime().addShutdownHook(hook);
    String report = relayUntilFirstProblem(maven);
    int status = maven.waitFor();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException exiting) {
      // The build was interrupted, so there is no failure to report.
      Thread.currentThread().join();
    }
    Matcher download = FAILED_DOWNLOAD.matcher(report);
    if (status != 0 && download.find()) {
      Files.createDirectories(log.getParent());
      Files.writeString(log, report, ISO_8859_1);
      String failure = "Maven could not download " + download.group(1);
      System.out.println(failure + " with the JDK in " + jdk + " (see " + LOG + ").");
    } else {
      Files.deleteIfExists(log);
      print(report);
    }
    return status;
  }

  private static void stop(Process maven) {
    maven.toHandle().destroy();
    maven.onExit().join();
  }

  /// Returns the rest of the output, without the credentials that a URL may contain.
  private static String relayUntilFirstProblem(Process maven) throws IOException {
    var rest = new StringBuilder();
    try (BufferedReader output = maven.inputReader(ISO_8859_1)) {
      for (String raw = output.readLine(); raw != null; raw = output.readLine()) {
        String line = LEADING_RESETS.matcher(raw).replaceFirst("");
        if (line.isEmpty() && !raw.isEmpty()) {
          continue;
        }
        if (rest.isEmpty() && !PROBLEM.matcher(line).find()) {
          print(line + System.lineSeparator());
        } else {
          rest.append(line.replaceAll("://\\S*@", "://")).append(System.lineSeparator());
        }
      }
    }
    return rest.toString();
  }

  /// ISO 8859-1 maps each byte to itself, so Maven's own encoding is preserved.
  private static void print(String text) {
    System.out.writeBytes(text.getBytes(ISO_8859_1));
    System.out.flush();
  }
}
