package dev.rediscover.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.ReleaseBuild;
import dev.rediscover.acceptance.support.Scratch;
import dev.rediscover.acceptance.support.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A second build of the same commit gives the same archives as the [ReleaseBuild], which has an
/// unusual time zone and umask.
final class ReproducibleBuildTest {
  @Test
  void anotherDirectoryTimeZoneAndUmaskGiveTheSameBytes() throws IOException {
    ReleaseBuild first = ReleaseBuild.get();
    Path second = Scratch.directory("second build");
    ExternalCommand.of("git", "clone", "--quiet", first.sources().toUri(), second).succeed();
    String command = Checkout.codeBlock("docs/install.md", "-Pdist").strip();
    if (reuseClassesOfCheckout(first.sources(), second)) {
      command += " -Dmaven.main.skip";
    } else {
      System.out.println("The checkout lacks the classes of the last commit: compiling them again");
    }
    first.withRepository(ExternalCommand.shell(command)).in(second).succeed();
    for (Path archive : List.of(first.tarball(), first.zip(), first.runtimeTarball())) {
      assertThat(second.resolve(first.sources().relativize(archive)))
          .hasSameBinaryContentAs(archive);
    }
  }

  /// If the checkout has the same class files as the first build, two independent compilations
  /// already agree, so the second build gets copies. Otherwise it gets none and must compile.
  private static boolean reuseClassesOfCheckout(Path first, Path second) throws IOException {
    List<String> classes =
        TestFiles.below(first).stream()
            .filter(file -> file.matches(".*/target/classes/.*\\.class"))
            .toList();
    for (String file : classes) {
      Path own = Checkout.root().resolve(file);
      if (!Files.exists(own) || Files.mismatch(own, first.resolve(file)) != -1) {
        return false;
      }
    }
    for (String file : classes) {
      Files.createDirectories(second.resolve(file).getParent());
      // Unlike a copy, a new file has the permissions that this umask gives it.
      Files.write(second.resolve(file), Files.readAllBytes(first.resolve(file)));
    }
    return true;
  }
}
