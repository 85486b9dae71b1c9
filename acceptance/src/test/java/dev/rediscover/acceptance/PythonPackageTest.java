package dev.rediscover.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.Matches;
import dev.rediscover.acceptance.support.Prerequisites;
import dev.rediscover.acceptance.support.ReleaseBuild;
import dev.rediscover.acceptance.support.Scratch;
import dev.rediscover.acceptance.support.TestFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/// Builds the wheel as docs/python.md says, installs it into a virtual environment, and runs the
/// page's examples and the package's tests there.
@ResourceLock(ReleaseBuild.PYTHON_TARGET)
final class PythonPackageTest {
  private static final String PAGE = "docs/python.md";
  private static final String METADATA = "from importlib.metadata import *; ";
  private static final List<String> EXAMPLES =
      List.of(
          "John Doe",
          "PNG",
          "appendfsync=",
          "MULTI",
          "rediscache.Server()",
          "test_counter",
          "test_session");

  private static Path environment;

  @BeforeAll
  static void installTheWheel() throws IOException {
    Path python = Prerequisites.program("python3");
    String imports = "import jpype, pip, pytest, redis, setuptools";
    Prerequisites.require(
        ExternalCommand.of(python, "-c", imports).run().status() == 0, "python3 cannot " + imports);
    environment = Scratch.directory("python").resolve("new environment");
    // The dependencies come from the system, because the test must not need PyPI.
    ExternalCommand.of(python, "-m", "venv", "--system-site-packages", "--without-pip", environment)
        .succeed();
    String commands =
        Checkout.codeBlock(PAGE, "pip wheel").strip()
            + " --no-build-isolation\n"
            + Checkout.codeBlock(PAGE, "pip install python/target");
    ReleaseBuild build = ReleaseBuild.get();
    // Adds only python/target to the shared build.
    build
        .withRepository(ExternalCommand.shell(commands))
        .in(build.sources())
        .env("PATH", environment.resolve("bin") + File.pathSeparator + System.getenv("PATH"))
        .env("PIP_NO_INDEX", 1)
        .env("PIP_DISABLE_PIP_VERSION_CHECK", 1)
        .succeed();
  }

  @Test
  void theDistributionOwnsTheImportPackage() {
    String program = METADATA + "print(packages_distributions()['rediscache'])";
    assertThat(python("-c", program).succeed().strip()).isEqualTo("['rediscover-cache']");
  }

  @Test
  void theExamplesAndThePackagesTestsPass() throws IOException {
    Path directory = Scratch.directory("pytest");
    Path sources = ReleaseBuild.get().sources().resolve("python");
    ExternalCommand.of("cp", "-R", "tests", "pyproject.toml", directory).in(sources).succeed();
    StringBuilder examples = new StringBuilder();
    EXAMPLES.forEach(text -> examples.append(Checkout.codeBlock(PAGE, text)));
    examples.append(Checkout.codeBlock("python/README.md", "import"));
    Files.writeString(directory.resolve("tests/test_page.py"), examples);

    String output = python("-m", "pytest", "-q").in(directory).succeed();

    assertThat(output).containsPattern("(?m)^\\d+ passed in ");
    assertThat(directory.resolve("cache-data/dump.rdb")).isRegularFile();
  }

  @Test
  void thePackageHasTheVersionTheTypesAndTheLicenses() throws IOException {
    String program = "import rediscache as r; print(r.__version__); print(*r.__path__)";
    List<String> lines = python("-c", program).succeed().lines().toList();
    Path installed = Path.of(lines.get(1));

    assertThat(lines.getFirst()).isEqualTo(ReleaseBuild.get().version());
    assertThat(installed).startsWith(environment);
    assertThat(installed.resolve("py.typed")).exists();
    Path licenses = installed.resolve("licenses");
    String table = Files.readString(licenses.resolve("README.md"));
    assertThat(Matches.of("]\\((?!http)(.*?)\\)", table))
        .isNotEmpty()
        .allSatisfy(link -> assertThat(licenses.resolve(link)).isNotEmptyFile());
    String listed =
        "(rediscover-|final-|solution-|" + String.join("|", Matches.of("`(\\S+)\\*`", table)) + ")";
    assertThat(TestFiles.list(installed.resolve("lib")))
        .filteredOn(Files::isRegularFile)
        .isNotEmpty()
        .allSatisfy(jar -> assertThat(jar.getFileName().toString()).matches(listed + ".*"));

    Set<String> bundled = new TreeSet<>(Set.of("Apache-2.0"));
    for (String cell : Matches.of("(?m)^\\|.*\\| (\\[.*) \\|$", table)) {
      String names = cell.replaceAll(", \\[notice]|\\(.*?\\)|[\\[\\]]", "");
      bundled.addAll(List.of(names.split(", | and ", -1)));
    }
    String expression = METADATA + "print(metadata('rediscover-cache')['License-Expression'])";
    assertThat(python("-c", expression).succeed().strip()).isEqualTo(String.join(" AND ", bundled));
  }

  private static ExternalCommand python(Object... arguments) {
    return ExternalCommand.of(environment.resolve("bin/python")).with(arguments);
  }
}
