import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Looks at the machine, and says of each thing that the course needs whether it is there, and what to do
/// where it isn't: `java coursekit/Doctor.java`, or `mvn -Ddoctor`.
///
/// One file in the Java of version 11, without libraries, since it must run where the course does not. It
/// changes nothing. Exit code 1: something stands in the way. Arguments after the course's folder go to Maven.
public final class Doctor {
  private static final int PORT = 6379;
  private static final long NEEDED_MEGABYTES = 1500;

  /// Why a download fails: a pattern in Maven's report, the cause and the remedy. The first match applies.
  private static final String[][] DOWNLOAD_FAILURES = {
    {"in offline mode", "Maven is in offline mode", "Remove the option -o, or <offline>"},
    {
      "\\b407\\b",
      "the proxy requires a valid login (HTTP 407)",
      "Check <username> and <password> of the <proxy>"
    },
    {
      "\\b401\\b",
      "the repository requires a valid login (HTTP 401)",
      "Check the <server> that has the mirror's <id>"
    },
    {
      "(?i)(?:status|code|HTTP)[^,\\n]{0,12}?\\b([45]\\d\\d)\\b",
      "the proxy or repository refuses the request (HTTP $1)",
      "Ask its administrator, or check <proxy> and <mirror>"
    },
    {
      "PKIX|(?i)certificate",
      "Java does not trust the certificate of the proxy or repository",
      "Import your network's certificate with keytool, or check <proxy> and <mirror>"
    },
    {
      "Connect to (\\S+) .*refused",
      "$1 refuses the connection",
      "Check the host and port of <proxy> and <mirror>"
    },
    {
      "(?i)unknown ?host|not known|name resolution|No such host|No address|UnresolvedAddress",
      "the host name of the proxy or repository cannot be resolved",
      "Check your network connection, and <proxy> and <mirror>"
    },
    {
      "(?i)timed out",
      "the proxy or repository does not answer",
      "Check your network connection, and <proxy> and <mirror>"
    },
    {
      "Could not find artifact|was not found in",
      "the repository lacks a library of the course (HTTP 404)",
      "Ask its administrator, or check the <url> of the <mirror>"
    },
    {
      "Non-parseable POM|Checksum validation failed",
      "a file is invalid or has no checksum; it may be a network's login page",
      "Log in to your network, or check <proxy> and <mirror>"
    },
    {"Blocked mirror", "Maven blocks the repository", "Use an https <url> for the <mirror>"},
    {
      "Could not transfer|failed to transfer",
      "the connection to the proxy or repository fails",
      "Check your network connection, and <proxy> and <mirror>"
    },
    {
      "(?i)Non-parseable settings",
      "Maven cannot parse its settings",
      "Run `mvn validate` for the line number, and correct the XML"
    },
    {"", "Maven fails", "Run `mvn validate` to see why, and check any changes"}
  };

  private final Path root;
  private final List<String> mavenOptions;
  private int problems;
  private int notes;

  private Doctor(Path root, List<String> mavenOptions) {
    this.root = root;
    this.mavenOptions = mavenOptions;
  }

  public static void main(String[] arguments) throws IOException {
    Path root = Paths.get(arguments.length > 0 ? arguments[0] : ".").toAbsolutePath().normalize();
    if (!Files.isRegularFile(root.resolve(".mvn/course.bsh"))) {
      System.out.println("This is not the course's root folder: " + root);
      System.out.println(
          "Change to the folder that contains START-HERE.md, then run the command again.");
      System.exit(1);
    }
    Doctor doctor = new Doctor(root, Stream.of(arguments).skip(1).collect(Collectors.toList()));
    doctor.examine();
    System.exit(doctor.problems == 0 ? 0 : 1);
  }

  private void examine() throws IOException {
    java();
    maven();
    ownership();
    if (problems == 0) {
      downloads();
    }
    proxy();
    disk();
    lineEnds();
    folder();
    git();
    port();
    redis();
    System.out.println();
    if (problems > 0) {
      System.out.println("Fix the problems marked XX, then run this again.");
    } else {
      System.out.println(
          notes == 0
              ? "All checks passed. Start with: ./course"
              : "You can begin: ./course. Items marked -- are optional.");
    }
  }

  private void fine(String what, String text) {
    System.out.printf(Locale.ROOT, "ok  %-10s %s%n", what, text);
  }

  private void note(String what, String text, String... toDo) {
    notes++;
    tell("--", what, text, toDo);
  }

  private void problem(String what, String text, String... toDo) {
    problems++;
    tell("XX", what, text, toDo);
  }

  private static void tell(String mark, String what, String text, String... toDo) {
    System.out.printf(Locale.ROOT, "%s  %-10s %s%n", mark, what, text);
    for (String line : toDo) {
      System.out.printf(Locale.ROOT, "%15s%s%n", "", line);
    }
  }

  private void java() throws IOException {
    String home = System.getProperty("java.home");
    String version = System.getProperty("java.version");
    boolean isNew = Runtime.version().feature() >= 25;
    String jdk = isNew && hasCompiler(Paths.get(home)) ? home : otherJdk();
    if (jdk.isEmpty()) {
      String text = read(root.resolve(".mvn/no-jdk25.txt"));
      problem("JDK", "no JDK 25 was found; `java` is " + version, text.split("\n"));
    } else if (isNew) {
      fine("JDK", version + " in " + jdk);
    } else {
      fine("JDK", "a JDK 25 is in " + jdk);
      tell("  ", "", "(`java` alone is " + version + ": fine, the build finds the other one)");
    }
  }

  private static boolean hasCompiler(Path home) {
    return Files.isRegularFile(home.resolve("bin/javac" + (isWindows() ? ".exe" : "")));
  }

  /// The home of a JDK 25 or later as the build finds it, or nothing.
  private String otherJdk() throws IOException {
    if (!isWindows()) {
      String search = "here=$1; . \"$here/.mvn/find-jdk25.sh\" && find_jdk25 && echo \"$jdk\"";
      return run("sh", "-c", search, "sh", root.toString()).strip();
    }
    String search = root.resolve(".mvn/find-jdk25.cmd").toString();
    return run("cmd", "/c", "call", search, "--print").strip();
  }

  private void maven() {
    String said = isWindows() ? run("cmd", "/c", "mvn", "-v") : run("mvn", "-v");
    Matcher version = Pattern.compile("Apache Maven (\\d+)\\.(\\d+)[\\w.-]*").matcher(said);
    if (!version.find()) {
      problem(
          "Maven",
          "`mvn` was not found, or does not run",
          "Install Maven 3.8 or later: START-HERE.md, \"What you need\", has the command for your system.");
      return;
    }
    int major = Integer.parseInt(version.group(1));
    int minor = Integer.parseInt(version.group(2));
    if (major < 3 || major == 3 && minor < 8) {
      problem("Maven", version.group() + " is too old", "Install Maven 3.8 or later.");
    } else {
      fine("Maven", version.group().replace("Apache Maven ", ""));
    }
  }

  /// A run with sudo leaves files that this user cannot replace.
  private void ownership() throws IOException {
    if (isWindows()) {
      return;
    }
    Path probe = Files.createTempFile("doctor", ".txt");
    UserPrincipal user = Files.getOwner(probe);
    Files.delete(probe);
    Path file = firstForeignFile(root.toRealPath(), user);
    if (file != null) {
      problem(
          "owner",
          file + " belongs to " + Files.getOwner(file) + ", so the course cannot write to it",
          "This happens after a run with sudo, which the course never needs. To repair it:",
          "sudo chown -R " + user + " '" + root.toString().replace("'", "'\\''") + "'");
    }
  }

  /// A file or folder that another user owns and this one cannot write, or null.
  private static Path firstForeignFile(Path path, UserPrincipal user) throws IOException {
    if (Files.isSymbolicLink(path) || !Files.exists(path)) {
      return null;
    }
    if (!Files.isWritable(path) && !Files.getOwner(path).equals(user)) {
      return path;
    }
    if (Files.isDirectory(path) && Files.isReadable(path)) {
      try (DirectoryStream<Path> children = Files.newDirectoryStream(path)) {
        for (Path child : children) {
          Path found = firstForeignFile(child, user);
          if (found != null) {
            return found;
          }
        }
      }
    }
    return null;
  }

  /// Maven itself makes the requests, because only it knows which mirror, proxy and login apply.
  private void downloads() throws IOException {
    Result probe = downloadIntoEmptyRepository();
    Path lastBuild = root.resolve("target/failed-download.log");
    if (probe.succeeded && Files.exists(lastBuild)) {
      note("downloads", "work now, but in the last build " + explain(read(lastBuild)));
      tell("  ", "", "If you have fixed that, repeat the command that failed.");
    } else if (probe.succeeded) {
      fine("downloads", "Maven can download libraries");
    } else if (!Files.exists(lastBuild) && hasLibrariesOfWeeks()) {
      note("downloads", explain(probe.output));
      tell("  ", "", "The libraries of the weeks are already here, so you can work offline.");
    } else {
      problem("downloads", explain(probe.output));
    }
  }

  /// Reading the root POM takes a few small downloads, and only then does Maven reject an unknown phase.
  private Result downloadIntoEmptyRepository() throws IOException {
    Path empty = Files.createTempDirectory("doctor");
    try {
      List<String> options = new ArrayList<>(mavenOptions);
      options.removeIf(option -> option.startsWith("-Dmaven.repo.local="));
      String phase = "no-such-phase";
      String output = runMaven(options, "-Dmaven.repo.local=" + empty, "-N", phase).output;
      return new Result(output.contains(phase), output);
    } finally {
      try (Stream<Path> files = Files.walk(empty)) {
        files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
      }
    }
  }

  /// Resolves the plugins and dependencies offline, and compiles nothing.
  private boolean hasLibrariesOfWeeks() {
    String[] weeks =
        root.toFile()
            .list((folder, name) ->
                name.matches("week\\d\\d-[a-z-]+") && new File(folder, name + "/pom.xml").exists());
    return runMaven(
            mavenOptions,
            "-o",
            "test",
            "-pl",
            String.join(",", weeks),
            "-Dmaven.main.skip",
            "-Dmaven.resources.skip",
            "-Dmaven.test.skip")
        .succeeded;
  }

  private Result runMaven(List<String> options, String... arguments) {
    List<String> command = new ArrayList<>(List.of(isWindows() ? "mvn.cmd" : "mvn", "-B", "-q"));
    command.addAll(options);
    command.addAll(List.of(arguments));
    return execute(new ProcessBuilder(command).directory(root.toFile()));
  }

  /// The cause, the repository and the remedy. The report is not quoted, since it may contain credentials.
  private static String explain(String report) {
    List<String> lines = new ArrayList<>();
    Matcher repository =
        Pattern.compile("(\\S+) \\((https?://)(?:\\S*@)?([^/?)\\s]+)").matcher(report);
    if (repository.find()) {
      String url = repository.group(2) + repository.group(3);
      lines.add("The repository is \"" + repository.group(1) + "\" at " + url + ".");
    }
    String text = report.replaceAll("https?://\\S+|line \\d+", "");
    for (String[] failure : DOWNLOAD_FAILURES) {
      Matcher match = Pattern.compile(failure[0]).matcher(text);
      if (match.find()) {
        lines.add(0, failure[1].replace("$1", match.group(match.groupCount())));
        lines.add(failure[2] + " in Maven's settings (~/.m2/settings.xml).");
        break;
      }
    }
    return String.join(System.lineSeparator() + " ".repeat(15), lines);
  }

  /// Other programs read the proxy from the environment; Maven has settings of its own.
  private void proxy() throws IOException {
    String proxy = "";
    for (String name : new String[] {"HTTPS_PROXY", "https_proxy", "HTTP_PROXY", "http_proxy"}) {
      String value = System.getenv(name);
      proxy = proxy.isEmpty() && value != null ? value : proxy;
    }
    Path settings = Paths.get(System.getProperty("user.home"), ".m2", "settings.xml");
    boolean isKnown = Files.isRegularFile(settings) && read(settings).contains("<proxy>");
    isKnown |= String.valueOf(System.getenv("MAVEN_OPTS")).contains("proxyHost");
    if (proxy.isEmpty() || isKnown) {
      return;
    }
    note(
        "proxy",
        "a proxy is set in the environment, which Maven ignores",
        "If Maven cannot download its libraries, write the proxy into " + settings + ":",
        "<settings><proxies><proxy><protocol>https</protocol>",
        "  <host>its name</host><port>its port</port></proxy></proxies></settings>");
  }

  private void disk() throws IOException {
    long free = Files.getFileStore(root).getUsableSpace() >> 20;
    if (free < NEEDED_MEGABYTES) {
      problem(
          "disk",
          free + " MB are free here",
          "The libraries, build output and server logs need "
              + NEEDED_MEGABYTES
              + " MB. Free some disk space.");
    } else {
      fine("disk", (free >> 10) + " GB are free");
    }
  }

  /// A shell takes the `\r` of a Windows line end for a part of the command.
  private void lineEnds() throws IOException {
    if (read(root.resolve("serve")).contains("\r")) {
      problem(
          "line ends",
          "the scripts have CRLF line endings, which Unix shells cannot run",
          "Commit your work, then:",
          "git config core.autocrlf input",
          "git rm -r -q --cached .",
          "git reset -q --hard");
    } else {
      fine("line ends", "LF, as required");
    }
  }

  private void folder() {
    String path = root.toString();
    if (path.matches("\\p{ASCII}*") && !path.contains(" ")) {
      fine("folder", path);
    } else {
      note(
          "folder",
          "the path contains spaces or non-ASCII characters: " + path,
          "The course supports this. If another tool does not, move the folder.");
    }
  }

  private void git() {
    if (askGit("rev-parse", "--is-inside-work-tree", "--show-prefix").equals("true")) {
      fine("git", "this folder is a clone");
      updates();
    } else {
      note(
          "git",
          "is not installed, or this folder is not the root of a clone",
          "Git is optional, but you need it to undo changes and to run `./course update`.");
    }
  }

  /// The updaters of 1.1 to 1.3 could connect a template copy to a later version than the one that
  /// was copied. The tools may not build then, so the repair runs their `WrongBase` from source.
  private void updates() {
    String connection = lastCommit("Connect this repository to the course's history");
    if (connection.isEmpty()
        || !lastCommit("Repair an earlier update of the course").isEmpty()
        || !matchesEarlierVersion(connection + "^1", connection + "^2")) {
      return;
    }
    String update = lastCommit("Update the course");
    String course = askGit("rev-parse", "--short", (update.isEmpty() ? connection : update) + "^2");
    String java = Paths.get(System.getProperty("java.home"), "bin", "java").toString();
    boolean isUsable = Runtime.version().feature() >= 25 && !java.contains(" ");
    problem(
        "update",
        "an earlier update left course files outdated or missing",
        "These commands repair them, and keep your work and your commits. They need JDK 25:",
        "git checkout " + course + " -- coursekit/lessons",
        (isUsable ? java : "java")
            + " coursekit/lessons/src/main/java/dev/rediscover/lessons/desk/Update.java .");
  }

  /// Whether a copy has more files in common with an ancestor of a version than with that version.
  private boolean matchesEarlierVersion(String copy, String version) {
    Set<String> files = new HashSet<>();
    askGit("ls-tree", "-r", copy).lines().forEach(line -> files.add(line.split(" ", 3)[2]));
    String log =
        askGit(
            "log",
            "--first-parent",
            "-m",
            "--raw",
            "--no-abbrev",
            "--no-renames",
            "--format=%H",
            version);
    int gained = 0;
    for (String line : log.split("\n")) {
      if (line.startsWith(":")) {
        // :MODE MODE OLD NEW STATUS PATH
        String[] change = line.split("[ \t]", 6);
        gained += files.contains(change[2] + "\t" + change[5]) ? 1 : 0;
        gained -= files.contains(change[3] + "\t" + change[5]) ? 1 : 0;
      } else if (gained > 0) {
        return true;
      }
    }
    return false;
  }

  private String lastCommit(String subject) {
    return askGit("rev-list", "-1", "--grep=^" + subject + "$", "HEAD");
  }

  private String askGit(String... arguments) {
    Stream<String> git = Stream.of("git", "-C", root.toString());
    return run(Stream.concat(git, Stream.of(arguments)).toArray(String[]::new)).strip();
  }

  private void port() {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), PORT));
      fine("port", PORT + " is free for ./serve");
    } catch (IOException taken) {
      note(
          "port",
          PORT + " is taken" + (isRedis() ? ", by Redis or by a server from this course" : ""),
          "Stop that program, or choose another port: ./serve --port 6380");
    }
  }

  private static boolean isRedis() {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), PORT), 1000);
      socket.setSoTimeout(1000);
      socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
      int first = socket.getInputStream().read();
      return first == '+' || first == '-';
    } catch (IOException silent) {
      return false;
    }
  }

  private void redis() {
    Matcher version = Pattern.compile("v=(\\S+)").matcher(run("redis-server", "--version"));
    if (version.find() && version.group(1).startsWith("7.0.")) {
      fine("Redis", version.group(1) + ": used for the differential tests");
    } else if (version.reset().find()) {
      note(
          "Redis",
          version.group(1) + " is fine for the lessons, but the tests expect the replies of 7.0",
          "The tests that compare your code with Redis are skipped; they are optional.",
          "Debian 12 and Ubuntu 24.04 have a 7.0, and so has conda-forge: redis-server=7.0");
    } else {
      note(
          "Redis",
          "no redis-server was found",
          "The tests that compare your code with the real Redis are skipped. To enable them:",
          "sudo apt install redis-server, brew install redis, or in Windows use WSL.");
    }
  }

  private static boolean isWindows() {
    return File.separatorChar == '\\';
  }

  private static String read(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }

  /// What a program prints; nothing if it is not there, fails, or takes a minute.
  private static String run(String... command) {
    Result result = execute(new ProcessBuilder(command));
    return result.succeeded ? result.output : "";
  }

  private static final class Result {
    final boolean succeeded;
    final String output;

    Result(boolean succeeded, String output) {
      this.succeeded = succeeded;
      this.output = output;
    }
  }

  private static Result execute(ProcessBuilder program) {
    try {
      Path output = Files.createTempFile("doctor", ".txt");
      try {
        Process process = program.redirectErrorStream(true).redirectOutput(output.toFile()).start();
        process.getOutputStream().close();
        boolean ended = process.waitFor(1, TimeUnit.MINUTES);
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        return new Result(ended && process.exitValue() == 0, ended ? read(output) : "timed out");
      } finally {
        Files.deleteIfExists(output);
      }
    } catch (IOException missing) {
      return new Result(false, "");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Result(false, "");
    }
  }
}
