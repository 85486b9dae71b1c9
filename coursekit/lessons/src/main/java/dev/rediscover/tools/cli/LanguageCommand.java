package dev.rediscover.tools.cli;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.project.ProjectServer;
import dev.rediscover.lessons.project.ServerBuild;
import dev.rediscover.lessons.project.ServerConfig;
import dev.rediscover.lessons.project.ServerError;
import dev.rediscover.lessons.project.ServerStarters;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "language", description = "Write the project in Python, Go, Rust or Node.")
@NullMarked
final class LanguageCommand implements Callable<Integer> {
  private final Context context;
  private final Catalog catalog;

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description =
          "python, go, rust, node, java, or a folder of your own in exercises/project/servers."
              + " Without it, lists them.")
  private String word = "";

  LanguageCommand(Context context) {
    this.context = context;
    catalog = context.catalog();
  }

  @Override
  public Integer call() throws IOException {
    if (word.isEmpty()) {
      list();
      return 0;
    }
    String name = names().contains(word) ? word : word.toLowerCase(Locale.ROOT);
    if (!names().contains(name)) {
      throw new UsageError(
          "There is no server " + word + ". Choose one of " + String.join(", ", names()) + ".",
          "For another language, create a folder with a " + ServerConfig.FILE + ", as described in",
          "docs/learner-tools.md#other-languages");
    }
    ProjectServer server = ProjectServer.named(catalog.project(), name);
    if (ServerStarters.languages(catalog.root()).contains(name)) {
      ServerStarters.create(catalog.root(), name, server.directory())
          .forEach(file -> System.out.println(Layout.row("created", catalog.name(file))));
    }
    FileBytes.write(catalog.project().resolve(ProjectServer.SELECTION), name + "\n");
    System.out.println("The stages now test the server in " + catalog.name(server.directory()));
    if (context.defaults().containsKey("server")) {
      System.out.println("! Remove -Dserver from .mvn/maven.config, because it takes precedence.");
    }
    System.out.println(Layout.row("watch", CourseCommand.of("watch", "project")));
    if (server.isJava()) {
      return 0;
    }
    System.out.println(Layout.row("undo", CourseCommand.of("language", ProjectServer.JAVA)));
    try {
      ServerBuild.run(ServerConfig.read(server.directory()));
      return 0;
    } catch (ServerError e) {
      throw new UsageError("", "It cannot run yet. " + e.getMessage());
    }
  }

  private void list() {
    String selected = ProjectServer.of(catalog.project(), context.defaults()).name();
    for (String name : names()) {
      Path folder = ProjectServer.named(catalog.project(), name).directory();
      String place = Files.isDirectory(folder) ? catalog.name(folder) : "(not created)";
      String mark = name.equals(selected) ? "*" : " ";
      System.out.println(String.format(Locale.ROOT, "%s %-9s %s", mark, name, place));
    }
    System.out.println("\nTo create or select one: " + CourseCommand.of("language", "NAME"));
  }

  private SortedSet<String> names() {
    var names = new TreeSet<>(List.of(ProjectServer.JAVA));
    names.addAll(ServerStarters.languages(catalog.root()));
    File[] folders = catalog.project().resolve(ProjectServer.FOLDER).toFile().listFiles();
    for (File folder : folders == null ? new File[0] : folders) {
      if (folder.getName().matches(ProjectServer.NAME)
          && new File(folder, ServerConfig.FILE).isFile()) {
        names.add(folder.getName());
      }
    }
    return names;
  }
}
