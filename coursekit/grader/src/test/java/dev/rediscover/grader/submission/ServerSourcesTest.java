package dev.rediscover.grader.submission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.submission.Submission.Sources;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which server of a submission the grader takes.
class ServerSourcesTest {
  private static final CourseModule PROJECT = CourseModule.project(Path.of("../.."));
  private static final String MAIN = "dev/rediscover/project/Main.java";
  private static final String SERVERS = "clone/exercises/project/servers/";

  @TempDir private Path folder;

  private void write(String path, String text) {
    Texts.write(folder.resolve(path), text);
  }

  private Sources sources() {
    return new Submission("ann", folder).sources(PROJECT);
  }

  private Set<String> server() {
    return ServerSources.in(sources().files()).files().keySet();
  }

  private void writeClone() {
    write("clone/exercises/project/src/main/java/" + MAIN, "class Main {}");
    write("clone/coursekit/lessons/src/main/starters/node/course.conf", "run = node main.mjs");
    write(SERVERS + "go/course.conf", "run = target/server");
    write(SERVERS + "go/resp/parser.go", "package resp");
    write(SERVERS + "go/target/notes.txt", "build output");
    write(SERVERS + "go/server", "\u007fELF\2\1\1" + "\0".repeat(2 << 20));
  }

  @Test
  void clone_isGradedInItsSelectedLanguage() {
    writeClone();
    assertThat(sources().files()).containsOnlyKeys(MAIN);
    write(SERVERS + "selected.txt", "java\r\n");
    assertThat(sources().files()).containsOnlyKeys(MAIN);

    write(SERVERS + "selected.txt", "go\r\n");
    assertThat(server()).containsExactly("course.conf", "resp/parser.go");
    assertThat(ServerSources.without(sources().files())).isEmpty();

    write(SERVERS + "go/course.conf", "run = target/server\nraft = java");
    assertThat(ServerSources.without(sources().files())).containsOnlyKeys(MAIN);

    write(SERVERS + "selected.txt", "rust");
    assertThat(sources().problem()).contains("selected.txt", "course.conf is missing");
  }

  @Test
  void folderOfOneServer_isEnough_butTwoAreAmbiguous() {
    write("python/course.conf", "run = python3 main.py");
    write("python/main.py", "");
    assertThat(server()).containsExactly("course.conf", "main.py");

    write("node/course.conf", "run = node main.mjs");
    assertThat(sources().problem()).contains("several servers");
  }
}
