package dev.rediscover.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// All settings of the server. Names, defaults and meanings are those of `redis.conf`, and so are the
/// subjects: `cluster-node-timeout` is `config.cluster.clusterNodeTimeout`.
///
/// The same names are flags (`--maxmemory 1gb`), keys of the YAML file, and what CONFIG GET and
/// CONFIG SET speak of.
///
/// Thread: engine, once the server runs.
public final class Config {
  public final NetworkConfig network = new NetworkConfig();
  public final TlsConfig tls = new TlsConfig();
  public final GeneralConfig general = new GeneralConfig();
  public final SnapshotConfig snapshots = new SnapshotConfig();
  public final AppendOnlyConfig appendOnly = new AppendOnlyConfig();
  public final ReplicationConfig replication = new ReplicationConfig();
  public final SecurityConfig security = new SecurityConfig();
  public final ClientsConfig clients = new ClientsConfig();
  public final MemoryConfig memory = new MemoryConfig();
  public final EncodingConfig encodings = new EncodingConfig();
  public final MonitoringConfig monitoring = new MonitoringConfig();
  public final ClusterConfig cluster = new ClusterConfig();
  public final RaftConfig raft = new RaftConfig();
  public final RaftClientConfig raftClients = new RaftClientConfig();
  public final RaftAuthConfig raftAuth = new RaftAuthConfig();

  private final List<Setting<?>> all =
      Stream.of(
              network.settings,
              tls.settings,
              general.settings,
              snapshots.settings,
              appendOnly.settings,
              replication.settings,
              security.settings,
              clients.settings,
              memory.settings,
              encodings.settings,
              monitoring.settings,
              cluster.settings,
              raft.settings,
              raftClients.settings,
              raftAuth.settings)
          .flatMap(group -> group.settings().stream())
          .toList();

  private final List<Setting<?>> ignored = IgnoredSettings.all();
  private final Map<String, Setting<?>> byName = new TreeMap<>();
  private final List<List<String>> users = new ArrayList<>();
  private Path file;

  /// All settings with their defaults.
  public Config() {
    all.forEach(this::enter);
    ignored.forEach(this::enter);
  }

  private void enter(Setting<?> setting) {
    for (String name : setting.names()) {
      if (byName.put(name, setting) != null) {
        throw new IllegalStateException("declared twice: " + name);
      }
    }
  }

  /// The file that the settings were read from, or null.
  public Path file() {
    return file;
  }

  /// Notes the file that the settings were read from.
  void file(Path from) {
    file = from;
  }

  /// Users that are there from the start: for each the name, then the rules.
  public List<List<String>> users() {
    return users;
  }

  /// Declares a user: `user alice on >secret ~shop:* +@read`. It isn't a setting, since there may be many.
  ///
  /// @param words the name, then the rules
  /// @throws IllegalArgumentException if there is no name, or a user of that name already
  public void addUser(List<String> words) {
    if (words.isEmpty()) {
      throw new IllegalArgumentException("wrong number of arguments");
    }
    if (users.stream().anyMatch(user -> user.getFirst().equals(words.getFirst()))) {
      throw new IllegalArgumentException(
          "Duplicate user found. A user can only be defined once in config files");
    }
    users.add(List.copyOf(words));
  }

  /// What was set and changes nothing, as `name value`: see [IgnoredSettings].
  public List<String> withoutEffect() {
    return ignored.stream()
        .filter(setting -> !setting.isDefault())
        .map(setting -> setting.name() + " " + setting.text())
        .toList();
  }

  /// Every setting that does something, subject by subject.
  public List<Setting<?>> all() {
    return all;
  }

  /// Every setting by each of its names, in the order of these.
  public Map<String, Setting<?>> byName() {
    return Collections.unmodifiableMap(byName);
  }

  /// The setting of that name in any case, or null.
  public Setting<?> find(String name) {
    return byName.get(name.toLowerCase(Locale.ROOT));
  }
}
