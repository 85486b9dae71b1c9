package dev.rediscover.lessons.progress;

import dev.rediscover.lessons.io.Fingerprint;
import dev.rediscover.lessons.project.ProjectServer;
import dev.rediscover.lessons.project.ServerFiles;
import dev.rediscover.lessons.project.ServerStarters;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The code of a project's server. All stages share it, so an edit alone makes no result stale.
/// A stage is stale once the server is smaller than any version that passed it, as after a revert.
///
/// A fingerprint is that smallest size, a colon, and the hash of the version that was tested last.
@NullMarked
final class ServerSources implements LearnerCode {
  private final String hash;
  private final long size;
  private final boolean isStarter;

  ServerSources(Path module, ProjectServer server) {
    Path folder = server.directory();
    // The sources of a --server command are unknown.
    List<Path> files = server.isCommand() ? List.of() : ServerFiles.sources(folder);
    String code = code(files);
    hash = Fingerprint.ofText(code);
    size = code.length();
    Path starter = ServerStarters.folder(module.resolve("../..").normalize(), server.name());
    isStarter =
        server.isJava()
            ? isJavaStarter(folder.resolve("dev/rediscover/project"))
            : size > 0 && code.equals(code(ServerFiles.sources(starter)));
  }

  private static boolean isJavaStarter(Path folder) {
    String main = code(List.of(folder.resolve("Main.java")));
    return main.matches(".*\\{System.out.println\\(\"Thisserverdoesnotlistenyet[^;]*;}}")
        && code(List.of(folder.resolve("raft/Raft.java"))).contains("RaftInputinput){}");
  }

  /// The text without spaces and comment lines.
  private static String code(List<Path> files) {
    return files.stream()
        .flatMap(file -> StateFile.text(file).lines())
        .map(line -> line.strip().replace(" ", ""))
        .filter(line -> !line.startsWith("//") && !line.startsWith("#"))
        .collect(Collectors.joining());
  }

  @Override
  public boolean isUntouched(String id) {
    return isStarter;
  }

  @Override
  public boolean isWritten(String id) {
    return size > 0 && !isStarter;
  }

  @Override
  public String fingerprint(String id, String passed) {
    return Math.min(size, sizeIn(passed)) + ":" + hash;
  }

  @Override
  public boolean isCurrent(String id, String fingerprint) {
    return fingerprint.endsWith(hash);
  }

  @Override
  public boolean isStale(String id, String fingerprint) {
    return !isCurrent(id, fingerprint) && (isStarter || size < sizeIn(fingerprint));
  }

  private long sizeIn(String fingerprint) {
    return fingerprint.matches("\\d{1,18}:.*")
        ? Long.parseLong(fingerprint.substring(0, fingerprint.indexOf(':')))
        : size;
  }
}
