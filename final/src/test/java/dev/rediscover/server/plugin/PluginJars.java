package dev.rediscover.server.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.io.Fingerprint;
import dev.rediscover.plugin.Plugin;
import dev.rediscover.server.plugin.fixture.NotesPlugin;
import dev.rediscover.server.plugin.fixture.TextPlugin;
import dev.rediscover.server.testing.WireText;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.NullMarked;

/// Builds the jars of the test plugins and of `examples/bloom`, once per JVM.
public final class PluginJars {
  private static final Path FOLDER = Path.of("target", "plugin's " + ProcessHandle.current().pid());

  static final String NOTES = fixture("notes", NotesPlugin.class.getName());
  static final String TEXT = fixture("text", TextPlugin.class.getName());

  // The same paths as command arguments.
  static final String NOTES_ARG = WireText.of(NOTES);
  static final String TEXT_ARG = WireText.of(TEXT);

  private static String bloom;

  private PluginJars() {}

  /// Packs the fixture package, with these lines in its service file.
  static String fixture(String name, String providers) {
    String folder = NotesPlugin.class.getPackageName().replace('.', '/');
    return pack(name, location(NotesPlugin.class), folder, providers);
  }

  /// Compiles the example against the plugin API alone.
  public static synchronized String bloom() {
    if (bloom == null) {
      Path main = Path.of("..", "examples", "bloom", "src", "main");
      try {
        Path classes = Files.createTempDirectory(FOLDER, "bloom");
        String api = location(Plugin.class) + File.pathSeparator + location(NullMarked.class);
        List<String> arguments =
            new ArrayList<>(
                List.of(
                    "--release=25", "-Xlint:all", "-Werror", "-cp", api, "-d", classes.toString()));
        Fingerprint.files(main.resolve("java")).forEach(file -> arguments.add(file.toString()));
        var compiler = ToolProvider.getSystemJavaCompiler();
        assertThat(compiler.run(null, null, null, arguments.toArray(String[]::new))).isZero();
        Path services = main.resolve("resources/META-INF/services/" + Plugin.class.getName());
        bloom = pack("bloom", classes, "", Files.readString(services));
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }
    return bloom;
  }

  private static Path location(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }

  private static String pack(String name, Path root, String folder, String providers) {
    try {
      Path jar = Files.createDirectories(FOLDER).resolve(name + ".jar").toAbsolutePath();
      try (var out = new JarOutputStream(Files.newOutputStream(jar));
          Stream<Path> files = Files.walk(root.resolve(folder))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          out.putNextEntry(new JarEntry(root.relativize(file).toString().replace('\\', '/')));
          Files.copy(file, out);
        }
        out.putNextEntry(new JarEntry("META-INF/services/" + Plugin.class.getName()));
        out.write(providers.getBytes(StandardCharsets.UTF_8));
      }
      return jar.toString();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
