package dev.rediscover.acceptance.containers;

import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.Scratch;
import dev.rediscover.acceptance.support.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The options of one container, as `docker run` or a compose service gives them.
final class ContainerOptions {
  final ContainerImage image;
  final List<String> mounts = new ArrayList<>();
  final List<String> environment = new ArrayList<>();
  final List<String> command = new ArrayList<>();

  ContainerOptions(ContainerImage image) {
    this.image = image;
    environment.addAll(image.environment);
    environment.add("REDISCOVER_JVM_OPTS=" + ExternalCommand.QUICK_JVM);
    command.addAll(image.entryPoint);
  }

  ContainerOptions volume(Path source, String target) {
    mounts.add(source + ":" + target + ":rw");
    return this;
  }

  ContainerOptions readOnly(Path source, String target) {
    mounts.add(source + ":" + target + ":ro");
    return this;
  }

  /// A tmpfs that is `noexec`, as Docker's is.
  ContainerOptions tmpfs(String target) {
    mounts.add("tmpfs:" + target + ":rw");
    return this;
  }

  ContainerOptions env(String name, String value) {
    environment.add(name + "=" + value);
    return this;
  }

  ContainerOptions arguments(String... words) {
    command.addAll(List.of(words));
    return this;
  }

  /// Shows the container a file under `/sys/fs/cgroup`. The kernel does not enforce this limit.
  ContainerOptions cgroupFile(String name, String content) throws IOException {
    Path cgroup = Scratch.directory("cgroup");
    TestFiles.write(cgroup.resolve(name), content + "\n");
    return readOnly(cgroup, "/sys/fs/cgroup");
  }

  /// The words that run a program with the container's user, directory and environment.
  List<String> asUser(List<String> program) {
    String[] ids = image.user.split(":", -1);
    List<String> words = new ArrayList<>();
    words.addAll(List.of("/usr/bin/setpriv", "--reuid=" + ids[0], "--regid=" + ids[1]));
    words.addAll(List.of("--clear-groups", "--no-new-privs", "--bounding-set=-all"));
    words.addAll(List.of("/usr/bin/env", "--ignore-environment", "-C", image.workingDirectory));
    words.addAll(environment);
    words.addAll(program);
    return words;
  }
}
