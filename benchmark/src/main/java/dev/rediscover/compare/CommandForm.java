package dev.rediscover.compare;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/// One row of `./compare commands`: a line of `commands.txt` on one of its datasets.
@NullMarked
record CommandForm(CommandTemplate template, CommandData data) {
  static List<String> lines() throws IOException {
    try (InputStream in =
        Objects.requireNonNull(CommandForm.class.getResourceAsStream("commands.txt"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }

  static List<CommandForm> all() throws IOException {
    List<CommandForm> forms = new ArrayList<>();
    List<String> datasets = List.of();
    for (String line : lines()) {
      if (line.startsWith("[")) {
        datasets = CommandLine.words(line.substring(1, line.length() - 1));
      } else if (line.matches("[A-Z].*")) {
        var template = new CommandTemplate(line);
        datasets.forEach(name -> forms.add(new CommandForm(template, CommandData.valueOf(name))));
      }
    }
    return forms;
  }

  String name() {
    return "`" + template.text + "`, " + data.label;
  }
}
