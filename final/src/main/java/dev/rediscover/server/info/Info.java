package dev.rediscover.server.info;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// What INFO says, section by section. Names of sections and fields, and their order, are those of
/// Redis 7.4.
///
/// Thread: engine.
public final class Info {
  /// Only shown to those who ask for them, or for all.
  private static final Set<String> ON_REQUEST = Set.of("commandstats", "latencystats");

  private static final List<String> REDIS_ORDER =
      List.of(
          "Server",
          "Clients",
          "Memory",
          "Persistence",
          "Stats",
          "Replication",
          "CPU",
          "Modules",
          "Commandstats",
          "Errorstats",
          "Latencystats",
          "Cluster",
          "Keyspace");

  private final Map<String, InfoSection> sections =
      new TreeMap<>((a, b) -> rank(a) == rank(b) ? a.compareTo(b) : rank(a) - rank(b));

  private static int rank(String title) {
    return REDIS_ORDER.contains(title) ? REDIS_ORDER.indexOf(title) : REDIS_ORDER.size();
  }

  /// Adds a section. One that Redis lacks comes after those that Redis has.
  public Info add(String title, InfoSection section) {
    sections.put(title, section);
    return this;
  }

  /// The names of all sections, in lower case.
  public List<String> names() {
    return sections.keySet().stream().map(title -> title.toLowerCase(Locale.ROOT)).toList();
  }

  /// The sections of these names, in lower case: `default`, `all` and `everything` are names too; none
  /// means `default`. Unknown ones are left out.
  public String text(Collection<String> names) {
    InfoLines lines = new InfoLines();
    sections.forEach((title, section) -> {
      if (isWanted(title.toLowerCase(Locale.ROOT), names)) {
        lines.title(title);
        section.write(lines);
      }
    });
    return lines.toString();
  }

  private static boolean isWanted(String name, Collection<String> names) {
    boolean usual = names.isEmpty() || names.contains("default");
    return names.contains(name)
        || names.contains("all")
        || names.contains("everything")
        || usual && !ON_REQUEST.contains(name);
  }
}
