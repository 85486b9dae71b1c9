package dev.rediscover.compare;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// One of the servers that are compared: its name in the tables and how it is started.
///
/// @param command its words; `{port}` stands for the port it is to listen on
/// @param environment what is set for it in addition
record Contestant(String name, List<String> command, Map<String, String> environment) {

  static Contestant of(String name, String command) {
    return new Contestant(name, CommandLine.words(command), Map.of());
  }

  Contestant named(String otherName) {
    return new Contestant(otherName, command, environment);
  }

  Contestant with(String variable, String value) {
    Map<String, String> more = new HashMap<>(environment);
    more.put(variable, value);
    return new Contestant(name, command, more);
  }

  /// Starts `./serve` as the embedded server and the archives run.
  Contestant withoutCache() {
    return with("REDISCOVER_AOT", "off");
  }

  /// With a setting on its command line, in the place of one that is there already.
  Contestant set(String setting, String value) {
    List<String> words = new ArrayList<>(command);
    int at = words.indexOf("--" + setting);
    if (at < 0) {
      words.addAll(List.of("--" + setting, value));
    } else {
      words.set(at + 1, value);
    }
    return new Contestant(name, words, environment);
  }

  /// @throws CannotCompare if the command does not say where the port goes
  void requirePort() {
    if (command.stream().noneMatch(word -> word.contains("{port}"))) {
      throw new CannotCompare("Add --port {port} to the command that starts " + name + ".");
    }
  }

  List<String> commandFor(int port) {
    requirePort();
    return command.stream().map(word -> word.replace("{port}", Integer.toString(port))).toList();
  }
}
