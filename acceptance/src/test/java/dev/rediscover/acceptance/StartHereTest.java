package dev.rediscover.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.MavenMirror;
import dev.rediscover.acceptance.support.Prerequisites;
import dev.rediscover.acceptance.support.ReleaseBuild;
import dev.rediscover.acceptance.support.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The [FirstSession] and an update on a personal machine: an ordinary user with their own Git
/// settings and a Maven mirror pastes whole lines into zsh, in a folder whose name has a space.
final class StartHereTest {
  private static final String DICT = "week01-cache/src/main/java/dev/rediscover/store/Dict.java";
  private static final String GIT_SETTINGS =
      "coursekit/workshop/src/test/resources/git/personal.gitconfig";

  private final Path zsh = Prerequisites.program("zsh");
  private final Path home = Scratch.directory("home");
  private final Path origin = Checkout.freshClone();
  private final Path clone = home.resolve("my course");

  @Test
  void learnerFollowsThePagesAndUpdates() throws IOException {
    assertThat(paste("echo a # b").succeed()).as("zsh is interactive").isEqualTo("a # b\n");
    assertThat(paste("id -u").succeed()).isNotEqualTo("0\n");
    try (MavenMirror mirror = MavenMirror.http(ReleaseBuild.get().repository())) {
      mirror.writeSettings(home);
      configureGit();
      giveFilesToLearner();
      paste("git clone '" + origin + "' 'my course'").in(home).succeed();
      FirstSession.provideServer(clone);
      giveFilesToLearner();

      var session = new FirstSession(clone, this::paste);
      session.follow();
      assertThat(session.type("./course doctor").succeed()).contains("ok  git", "You can begin");
      update(session);
    }
  }

  /// The new version changes the file that the learner has solved, and one that they ignore.
  private void update(FirstSession session) {
    String publish =
        """
        echo '// A new line.' | tee -a "$0" >book/build/new.js
        git add --all
        git -c user.name=Author -c user.email=author@example.org commit -m 'Improve the course'
        """;
    asLearner(ExternalCommand.shell(publish).with(DICT)).env("HOME", origin).in(origin).succeed();

    assertThat(session.type("./course update").succeed()).contains("To undo the update");
    assertThat(clone.resolve("book/build/new.js")).exists();
    assertThat(clone.resolve(DICT)).content().contains("// A new line.");
    assertThat(session.type("./course test 1.1").succeed()).containsPattern("1\\.1 .* done");
  }

  private void configureGit() throws IOException {
    Files.copy(Checkout.root().resolve(GIT_SETTINGS), home.resolve(".gitconfig"));
    Files.write(home.resolve("ignore"), List.of("build/", "*.zip", "*.jar", "*.log"));
    Files.write(home.resolve("attributes"), List.of("*.java merge=union"));
    Path hooks = Files.createDirectory(home.resolve("hooks"));
    for (String name : List.of("pre-commit", "prepare-commit-msg", "post-merge")) {
      Path hook = Files.writeString(hooks.resolve(name), "#!/bin/sh\nexit 1\n");
      assertThat(hook.toFile().setExecutable(true)).isTrue();
    }
  }

  private void giveFilesToLearner() {
    ExternalCommand.of("chown", "-R", paste("id -u").succeed().strip(), home, origin).succeed();
  }

  /// zsh reads one line as it does at a prompt, but leaves the terminal of the tests alone.
  private ExternalCommand paste(String line) {
    return asLearner(ExternalCommand.of(zsh, "--no-rcs", "--interactive", "--single-command"))
        .with("--no-zle", "--no-monitor", "--no-prompt-cr", "--no-prompt-sp")
        .env("PS1", "")
        .input(line + "\n");
  }

  private ExternalCommand asLearner(ExternalCommand command) {
    return command
        .unprivileged()
        .withoutEnv("XDG_CONFIG_HOME", "XDG_CACHE_HOME", "GIT_CONFIG_GLOBAL", "MAVEN_ARGS")
        .env("HOME", home)
        .env("MAVEN_OPTS", "-Duser.home=" + home);
  }
}
