package dev.rediscover.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Generates `docs/settings.md` from [Config], and fails if the committed page is stale.
final class SettingsPageTest {
  private static final String REGENERATE =
      "mvn -q test -pl final -Dtest=SettingsPageTest -Dregenerate";

  private static final String INTRODUCTION =
      String.format(
          Locale.ROOT,
          """
          # Settings reference

          [Configuration](configuration.md) explains how to change these settings, and \
          [Memory](memory.md#sizing-the-jvm) how `maxmemory` relates to the JVM's heap. Other \
          pages cover [`user`, `rename-command`](security.md), [`loadmodule`](plugins.md) and \
          [`strict-compatibility`](compatibility.md#breaking-changes-of-redis-72-and-74). A \
          setting that the server does not know stops the start.

          A value in `bytes` may have a unit: `kb`, `mb` and `gb` are powers of 1,024, and `k`, \
          `m` and `g` are powers of 1,000, so `64mb` is 67108864. A value that ends in `...` may \
          have several words.

          The column CONFIG SET says whether a setting can change at run time. A *protected* one \
          can only if `enable-protected-configs` allows it.

          <!-- Generated from the code. To update it, run: %s -->
          """,
          REGENERATE);

  @Test
  void pageMatchesTheCode() throws IOException {
    Path root = Path.of(Files.exists(Path.of("serve")) ? "." : "..");
    Path page = root.resolve("docs/settings.md");
    String expected = render(new Config());
    if (System.getProperty("regenerate") != null) {
      Files.writeString(page, expected);
    }
    assertThat(Files.readAllLines(page))
        .as("docs/settings.md is stale. Regenerate it with: %s", REGENERATE)
        .containsExactlyElementsOf(expected.lines().toList());
  }

  private static String render(Config config) {
    StringBuilder page = new StringBuilder(INTRODUCTION);
    config
        .topics()
        .forEach((topic, settings) -> {
          page.append("\n## ").append(topic).append("\n\n");
          page.append(row("Setting", "Value", "Default", "CONFIG SET", "Description"));
          page.append("|---|---|---|---|---|\n");
          settings.forEach(setting -> page.append(row(config, setting)));
        });
    page.append("\n## Ignored settings\n\n")
        .append("These settings of Redis and Valkey only cause a warning at startup.\n\n")
        .append(names(config.ignored()))
        .append("\n\n## Unsupported settings\n\n")
        .append("These settings accept only their default value, because ignoring another ")
        .append("value would be unsafe.\n\n")
        .append(row("Setting", "Accepted value", "Unsupported feature"))
        .append("|---|---|---|\n");
    for (Setting<?> setting : config.unsupported()) {
      page.append(row(code(setting.name()), code(setting.defaultText()), setting.help()));
    }
    return page.toString();
  }

  private static String row(Config config, Setting<?> setting) {
    return row(
        names(List.of(setting)),
        code(setting.kind().label()).replace("|", "`, `"),
        setting.equals(config.general.dir) ? "working directory" : code(setting.defaultText()),
        switch (setting.change()) {
          case ANY_TIME -> "yes";
          case AT_START -> "no";
          case PROTECTED -> "protected";
        },
        setting.help().replace("$", "\\$"));
  }

  private static String row(String... cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }

  private static String names(List<Setting<?>> settings) {
    return settings.stream()
        .flatMap(setting -> setting.names().stream())
        .map(SettingsPageTest::code)
        .collect(Collectors.joining(", "));
  }

  private static String code(String text) {
    return text.isEmpty() ? "empty" : "`" + text + "`";
  }
}
