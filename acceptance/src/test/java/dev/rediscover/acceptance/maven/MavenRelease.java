package dev.rediscover.acceptance.maven;

import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.Prerequisites;
import java.io.File;
import java.nio.file.Path;

/// The Maven releases that `.ci/setup.sh` installs. `REDISCOVER_MAVEN_3_8`, for example, is the
/// home folder of the first.
enum MavenRelease {
  MAVEN_3_8,
  MAVEN_3_9,
  MAVEN_3_10,
  MAVEN_4;

  /// A shell command for which `mvn` is this release.
  ExternalCommand shell(String line) {
    String variable = "REDISCOVER_" + name();
    String home = System.getenv().getOrDefault(variable, "");
    Path bin = Path.of(home, "bin");
    Prerequisites.require(bin.resolve("mvn").toFile().isFile(), variable + " names no Maven");
    return ExternalCommand.shell(line)
        .env("PATH", bin + File.pathSeparator + System.getenv("PATH"))
        .env("LC_ALL", "C.UTF-8");
  }
}
