package dev.rediscover.acceptance.checkpoints;

import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.Matches;
import dev.rediscover.acceptance.support.Prerequisites;
import dev.rediscover.acceptance.support.ReleaseBuild;
import dev.rediscover.acceptance.support.RunningCommand;
import dev.rediscover.acceptance.support.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// A new clone, with a network namespace in which the ports of the pages are free. Only the
/// reference server is built already.
final class LearnerClone implements AutoCloseable {
  private static final String CORE_ROW = "(?m)^\\| \\[(\\S+) .*\\| core \\|";

  private final Path root = Scratch.directory("learner");
  private final RunningCommand network;

  LearnerClone() {
    List.of("ip", "unshare", "nsenter", "curl", "redis-cli", "redis-server")
        .forEach(Prerequisites::program);
    Prerequisites.require(
        ExternalCommand.of("unshare", "--net", "true").run().status() == 0,
        "these tests need root on Linux, to create a network namespace");
    ExternalCommand.of("git", "clone", "--quiet", ReleaseBuild.get().sources(), root).succeed();
    ReleaseBuild.get().copyServerTo(root);
    String script = "ip link set lo up; echo ready; exec cat";
    network = ExternalCommand.of("unshare", "--net", "sh", "-ec", script).interactive().start();
    network.awaitOutput("ready");
  }

  Path root() {
    return root;
  }

  /// A command that may download libraries, but must not listen on a fixed port.
  ExternalCommand type(String line) {
    return ExternalCommand.shell("exec " + line)
        .in(root)
        .env("REDISCOVER_PREPARED", "yes")
        .within(Duration.ofMinutes(10));
  }

  /// A command in the network namespace.
  ExternalCommand typeOffline(String line) {
    return type("nsenter --net --target " + network.handle().pid() + " " + line);
  }

  /// The path of a page in the clone, whose name may contain a wildcard.
  String path(int week, String name) {
    return root.relativize(files("week*/week" + week + "/" + name).getFirst()).toString();
  }

  /// The text of a page, with its [ProseSteps].
  String page(int week, String name) throws IOException {
    String path = path(week, name);
    // A reader does not see the comments, whose commands are for a handout.
    String page = Files.readString(root.resolve(path)).replaceAll("(?s)<!--.*?-->", "");
    return ProseSteps.spellOut(path, page);
  }

  /// The IDs of a week's core exercises, in order.
  List<String> corePath(int week) throws IOException {
    return Matches.of(CORE_ROW, page(week, "README.md"));
  }

  List<Path> files(String pathspec) {
    return type("git ls-files '" + pathspec + "'").succeed().lines().map(root::resolve).toList();
  }

  @Override
  public void close() {
    network.close();
  }
}
