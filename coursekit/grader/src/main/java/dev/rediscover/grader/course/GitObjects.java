package dev.rediscover.grader.course;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.tools.history.GitProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// Runs git on the objects of a student's clone. A clone's own settings can make git run programs,
/// so the commands run in an empty repository that borrows the objects.
@NullMarked
public final class GitObjects {
  private static final long LIMIT_SECONDS = 120;
  private static final int BYTES_MAX = 128 << 20;
  private static final int MESSAGE_BYTES = 500;
  private static final String ID = "[0-9a-f]{40,64}";
  private static final String BRANCH = "^refs/(heads|remotes)/";

  /// The clone does not tell its history. Unlike a [GraderFailure], it never will.
  public static final class Unreadable extends Exception {
    private static final long serialVersionUID = 1;

    public Unreadable(String why) {
      super(why);
    }
  }

  private final Path git;
  private Map<String, String> refs = Map.of();
  private String head = "";
  private String shallow = "";

  /// The clone that has this `.git` entry. The first command reads its refs.
  public GitObjects(Path git) {
    this.git = git;
  }

  private void borrowInto(Path own) throws IOException, Unreadable {
    if (!Files.isDirectory(git, NOFOLLOW_LINKS)
        || !Files.isDirectory(git.resolve("objects"), NOFOLLOW_LINKS)) {
      throw new Unreadable("its .git does not contain the history");
    }
    Path real = git.toRealPath();
    if (head.isEmpty()) {
      refs = refs(real);
      shallow = text(real.resolve("shallow"));
      head = head(real);
    }
    Files.createDirectory(own.resolve("refs"));
    Path info = Files.createDirectories(own.resolve("objects/info"));
    Files.writeString(info.resolve("alternates"), real.resolve("objects") + "\n");
    Files.writeString(own.resolve("HEAD"), head + "\n");
    Files.writeString(own.resolve("shallow"), shallow);
    if (head.length() > 40) {
      String config = "[core] repositoryformatversion=1\n[extensions] objectformat=sha256\n";
      Files.writeString(own.resolve("config"), config);
    }
  }

  /// Whether the clone lacks this commit's parents.
  public boolean isShallow(String commit) {
    return shallow.contains(commit);
  }

  /// The commit of each local and remote branch, by a name such as `origin/main`.
  public Map<String, String> branches() {
    var branches = new TreeMap<String, String>();
    refs.forEach((name, commit) -> {
      if (name.matches(BRANCH + ".+") && commit.matches(ID)) {
        branches.put(name.replaceFirst(BRANCH, ""), commit);
      }
    });
    return branches;
  }

  /// Returns the output of a command as text.
  public String ask(String arguments) throws IOException, Unreadable {
    return new String(run(arguments), UTF_8);
  }

  /// Returns the output of a command.
  public byte[] run(String arguments) throws IOException, Unreadable {
    Path own = Files.createTempDirectory("rediscover-commit");
    try {
      borrowInto(own);
      return runIn(own, arguments);
    } finally {
      TemporaryFiles.delete(own);
    }
  }

  private static byte[] runIn(Path own, String arguments) throws IOException, Unreadable {
    Path errors = own.resolve("errors");
    Process process =
        GitProcess.isolated(own, arguments.split(" ")).redirectError(errors.toFile()).start();
    process.getOutputStream().close();
    var alarm =
        CompletableFuture.runAsync(
            process::destroyForcibly,
            CompletableFuture.delayedExecutor(LIMIT_SECONDS, TimeUnit.SECONDS));
    try {
      byte[] output = process.getInputStream().readNBytes(BYTES_MAX);
      if (output.length == BYTES_MAX) {
        throw new Unreadable("its history is too large");
      }
      int status = process.onExit().join().exitValue();
      // Git exits with 128 when it rejects its input.
      if (status == 128) {
        throw new Unreadable("git cannot read its history" + quote(errors));
      } else if (status != 0) {
        String how = status > 128 ? "was killed or stalled" : "exited with status " + status;
        throw new GraderFailure("git " + how + " while it read the history" + quote(errors));
      }
      return output;
    } finally {
      alarm.cancel(false);
      process.destroyForcibly();
    }
  }

  /// The beginning of Git's message in parentheses, or nothing if it printed none.
  private static String quote(Path errors) throws IOException {
    String message = Texts.beginning(errors, MESSAGE_BYTES);
    return message.isEmpty() ? "" : " (" + message.replaceAll("\\p{Cntrl}+", " ") + ")";
  }

  private String head(Path git) throws IOException, Unreadable {
    String head = text(git.resolve("HEAD")).strip();
    if (head.startsWith("ref: ")) {
      head = refs.getOrDefault(head.substring("ref: ".length()), "");
    }
    if (Files.isDirectory(git.resolve("reftable"))) {
      throw new Unreadable("it uses reftable, so clone it again with --ref-format=files");
    }
    if (!head.matches(ID)) {
      throw new Unreadable("its HEAD names no commit that the grader can read");
    }
    return head;
  }

  private static Map<String, String> refs(Path git) throws IOException {
    var refs = new TreeMap<String, String>();
    for (String line : text(git.resolve("packed-refs")).lines().toList()) {
      String[] words = line.split(" ", 2);
      refs.put(words[words.length - 1], words[0]);
    }
    if (Files.isDirectory(git.resolve("refs"), NOFOLLOW_LINKS)) {
      for (Path file : Texts.walk(git.resolve("refs"))) {
        refs.put(git.relativize(file).toString().replace('\\', '/'), text(file).strip());
      }
    }
    return refs;
  }

  private static String text(Path file) throws IOException {
    return Files.isRegularFile(file, NOFOLLOW_LINKS)
        ? new String(Files.readAllBytes(file), UTF_8)
        : "";
  }
}
