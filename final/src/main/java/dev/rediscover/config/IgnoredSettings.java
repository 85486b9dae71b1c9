package dev.rediscover.config;

import dev.rediscover.config.Setting.Change;
import java.util.ArrayList;
import java.util.List;

/// Settings of Redis that clients, tools and test suites read or write, but that change nothing here:
/// the layouts they tune don't exist, or what they defer takes no time. They are taken and given back.
///
/// The server names those that were set in one warning: [Config#withoutEffect()].
final class IgnoredSettings {
  private static final String HELP = "accepted, but has no effect";

  /// A name and the older one, the default, the values: `a..b` numbers, `a..b bytes`,
  /// `a|b` words, `text`. `-` is the empty text.
  private static final String ANY_TIME =
      """
      active-defrag-cycle-max                                   25             1..99
      active-defrag-cycle-min                                   1              1..99
      active-defrag-ignore-bytes                                104857600      1.. bytes
      active-defrag-max-scan-fields                             1000           1..
      active-defrag-threshold-lower                             10             0..1000
      active-defrag-threshold-upper                             100            0..1000
      activedefrag                                              no             yes|no
      activerehashing                                           yes            yes|no
      crash-log-enabled                                         yes            yes|no
      crash-memcheck-enabled                                    yes            yes|no
      dynamic-hz                                                yes            yes|no
      ignore-warnings                                           -              text
      jemalloc-bg-thread                                        yes            yes|no
      lazyfree-lazy-eviction                                    no             yes|no
      lazyfree-lazy-expire                                      no             yes|no
      lazyfree-lazy-server-del                                  no             yes|no
      lazyfree-lazy-user-del                                    no             yes|no
      lazyfree-lazy-user-flush                                  no             yes|no
      list-compress-depth                                       0              0..
      maxmemory-eviction-tenacity                               10             0..100
      oom-score-adj                                             no             no|yes|relative|absolute
      oom-score-adj-values                                      0 200 800      text
      proc-title-template                                       {title} {listen-addr} {server-mode}  text
      propagation-error-behavior                                ignore         ignore|panic|panic-on-replicas
      replica-ignore-disk-write-errors                          no             yes|no
      replica-lazy-flush,slave-lazy-flush                       no             yes|no
      sanitize-dump-payload                                     no             no|yes|clients
      tls-session-cache-size                                    20480          0..
      tls-session-cache-timeout                                 300            0..
      tls-session-caching                                       yes            yes|no
      """;

  private static final String AT_START =
      """
      always-show-logo                                          no             yes|no
      disable-thp                                               yes            yes|no
      io-threads-do-reads                                       no             yes|no
      set-proc-title                                            yes            yes|no
      syslog-enabled                                            no             yes|no
      syslog-facility                                           local0         text
      syslog-ident                                              redis          text
      """;

  /// Known by their exact names only, not found by a pattern.
  private static final String HIDDEN =
      """
      loading-process-events-interval-bytes                     2097152        1024..
      use-exit-on-panic                                         no             yes|no
      watchdog-period                                           0              0..
      """;

  private IgnoredSettings() {}

  static List<Setting<?>> all() {
    List<Setting<?>> all = new ArrayList<>();
    ANY_TIME.lines().forEach(row -> all.add(setting(row, Change.ANY_TIME)));
    AT_START.lines().forEach(row -> all.add(setting(row, Change.AT_START)));
    HIDDEN.lines().forEach(row -> all.add(setting(row, Change.ANY_TIME).hidden()));
    NewerSettings.IGNORED.lines().forEach(row -> all.add(setting(row, Change.ANY_TIME).hidden()));
    return all;
  }

  private static Setting<?> setting(String row, Change change) {
    String[] columns = columns(row);
    String[] names = columns[0].split(",");
    String value = columns[1].equals("-") ? "" : columns[1];
    SettingKind<?> kind = kind(columns[2]);
    Setting<?> setting = new Setting<>(names[0], kind, value, change, HELP);
    return names.length == 2 ? setting.alias(names[1]) : setting;
  }

  /// Splits a row at the first two runs of spaces. A regular expression would slow down start-up.
  private static String[] columns(String row) {
    String[] columns = new String[3];
    String rest = row.strip();
    for (int i = 0; i < 2; i++) {
      int end = rest.indexOf("  ");
      columns[i] = rest.substring(0, end);
      rest = rest.substring(end).stripLeading();
    }
    columns[2] = rest;
    return columns;
  }

  private static SettingKind<?> kind(String values) {
    if (values.equals("text")) {
      return SettingKind.words("text");
    } else if (values.equals("yes|no")) {
      return SettingKind.yesNo();
    } else if (!values.contains("..")) {
      return SettingKind.oneOf(List.of(values.split("\\|")));
    }
    String[] bounds = values.split(" ")[0].replace("..", " ").split(" ");
    long min = Long.parseLong(bounds[0]);
    if (values.endsWith("bytes")) {
      return SettingKind.memory(min, Long.MAX_VALUE);
    }
    return SettingKind.number(
        min, bounds.length == 2 ? Long.parseLong(bounds[1]) : Integer.MAX_VALUE);
  }
}
