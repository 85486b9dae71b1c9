package dev.rediscover.server.commands;

import dev.rediscover.resp.RespValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Renders COMMAND DOCS replies as the Markdown of `docs/commands.md`.
///
/// Thread: the test's.
final class CommandReference {
  static final String REGENERATE = "mvn test -pl final -Dtest=CommandReferenceTest -Dregenerate";

  private static final String INTRODUCTION =
      String.format(
          Locale.ROOT,
          """
          # Command reference

          Unless [Compatibility](compatibility.md) says otherwise, commands behave as in \
          [Redis 7.4](https://redis.io/commands/). These are additions:

          - HGETDEL, HGETEX, HSETEX, MSETEX, DELEX, DIGEST, XACKDEL, XDELEX and the IF conditions \
          of SET come from Redis 8, and DELIFEQ from Valkey 9.
          - CLUSTER MIGRATESLOTS, GETSLOTMIGRATIONS, CANCELSLOTMIGRATIONS, SYNCSLOTS and REBALANCE \
          implement [atomic slot migration](cluster.md#atomic-slot-migration).
          - The [RAFT commands](#raft-mode) exist only in Raft mode.

          The syntax has Redis' notation, in which square brackets are optional and angle \
          brackets required. As in Redis, DEBUG, COMMAND GETKEYS and some internal commands \
          have none.

          `%s` generates this page.
          """,
          REGENERATE);

  /// Section titles by COMMAND DOCS group, in the order of the page.
  private static final List<Map.Entry<String, String>> SECTIONS =
      List.of(
          Map.entry("generic", "Keys"),
          Map.entry("string", "Strings"),
          Map.entry("bitmap", "Bitmaps"),
          Map.entry("hash", "Hashes"),
          Map.entry("list", "Lists"),
          Map.entry("set", "Sets"),
          Map.entry("sorted-set", "Sorted sets"),
          Map.entry("stream", "Streams"),
          Map.entry("geo", "Geospatial indexes"),
          Map.entry("hyperloglog", "HyperLogLog"),
          Map.entry("pubsub", "Pub/Sub"),
          Map.entry("transactions", "Transactions"),
          Map.entry("scripting", "Scripts and functions"),
          Map.entry("connection", "Connections"),
          Map.entry("server", "Server administration"),
          Map.entry("cluster", "Cluster"));

  private CommandReference() {}

  /// The page, from the COMMAND DOCS replies of a standalone server and of a Raft member.
  static String render(RespValue standaloneDocs, RespValue raftDocs) {
    SortedMap<String, Map<String, RespValue>> standalone = commands(standaloneDocs);
    SortedMap<String, Map<String, RespValue>> raftOnly = commands(raftDocs);
    raftOnly
        .keySet()
        .removeIf(name -> standalone.containsKey(name) && !name.startsWith("cluster|"));

    Map<String, SortedMap<String, Map<String, RespValue>>> groups = new TreeMap<>();
    standalone.forEach((name, docs) ->
        groups.computeIfAbsent(text(docs, "group"), _ -> new TreeMap<>()).put(name, docs));
    StringBuilder page = new StringBuilder(INTRODUCTION);
    for (Map.Entry<String, String> section : SECTIONS) {
      page.append("\n## ").append(section.getValue()).append("\n\n");
      page.append(table(groups.remove(section.getKey())));
    }
    if (!groups.isEmpty()) {
      throw new IllegalArgumentException("no section for the groups " + groups.keySet());
    }
    page.append("\n## Raft mode\n\n");
    page.append("Raft mode adds RAFT, and supports only the CLUSTER subcommands listed here.\n\n");
    return page.append(table(raftOnly)).toString();
  }

  /// Commands and subcommands by name, without containers that cannot be called on their own.
  private static SortedMap<String, Map<String, RespValue>> commands(RespValue reply) {
    SortedMap<String, Map<String, RespValue>> commands = new TreeMap<>();
    fields(reply)
        .forEach((name, value) -> {
          Map<String, RespValue> docs = fields(value);
          if (docs.containsKey("subcommands")) {
            commands.putAll(commands(docs.get("subcommands")));
          }
          if (!docs.containsKey("subcommands") || name.equals("command")) {
            commands.put(name, docs);
          }
        });
    return commands;
  }

  private static String table(SortedMap<String, Map<String, RespValue>> commands) {
    StringBuilder table = new StringBuilder("| Syntax | Description |\n|---|---|\n");
    commands.forEach((name, docs) -> {
      String command = name.replace('|', ' ').toUpperCase(Locale.ROOT);
      String syntax = (command + " " + arguments(docs, " ")).strip();
      String description = text(docs, "summary");
      if (docs.containsKey("replaced_by")) {
        description += " Deprecated: use " + text(docs, "replaced_by") + ".";
      }
      table.append(
          String.format(Locale.ROOT, "| `%s` | %s |\n", syntax.replace("|", "\\|"), description));
    });
    return table.toString();
  }

  private static String arguments(Map<String, RespValue> parent, String separator) {
    return elements(parent, "arguments").stream()
        .map(argument -> argument(fields(argument)))
        .collect(Collectors.joining(separator));
  }

  private static String argument(Map<String, RespValue> argument) {
    List<String> flags =
        elements(argument, "flags").stream().map(CommandReference::string).toList();
    boolean optional = flags.contains("optional");
    String token = "";
    if (argument.containsKey("token")) {
      token = text(argument, "token").isEmpty() ? "\"\"" : text(argument, "token");
    }
    boolean enclosed = optional && token.isEmpty() && !flags.contains("multiple");
    String value =
        switch (text(argument, "type")) {
          case "pure-token" -> "";
          case "block" -> arguments(argument, " ");
          case "oneof" ->
              enclosed ? arguments(argument, " | ") : "<" + arguments(argument, " | ") + ">";
          default -> text(argument, "name");
        };
    String once = (token + " " + value).strip();
    String repeated = flags.contains("multiple_token") ? once : value;
    String syntax = flags.contains("multiple") ? once + " [" + repeated + " ...]" : once;
    return optional ? "[" + syntax + "]" : syntax;
  }

  private static Map<String, RespValue> fields(RespValue map) {
    Map<String, RespValue> fields = new LinkedHashMap<>();
    ((RespValue.Map) map).pairs().forEach(pair -> fields.put(string(pair.key()), pair.value()));
    return fields;
  }

  private static List<RespValue> elements(Map<String, RespValue> fields, String name) {
    return switch (fields.get(name)) {
      case null -> List.of();
      case RespValue.Array array -> array.elements();
      case RespValue.Set set -> set.elements();
      default -> throw new IllegalArgumentException(name + " is not a list: " + fields);
    };
  }

  private static String text(Map<String, RespValue> fields, String name) {
    if (!fields.containsKey(name)) {
      throw new IllegalArgumentException("COMMAND DOCS has no " + name + " in " + fields);
    }
    return string(fields.get(name));
  }

  private static String string(RespValue value) {
    return value instanceof RespValue.Simple simple
        ? simple.text()
        : ((RespValue.Bulk) value).bytes().toString();
  }
}
