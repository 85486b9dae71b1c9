package dev.rediscover.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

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

  private final Map<String, List<Setting<?>>> topics = new LinkedHashMap<>();
  private final List<Setting<?>> all;

  /// Built on first use, because an embedded server may never look up a setting by name.
  private SettingIndex index;

  private final DeclaredUsers users = new DeclaredUsers();
  private final List<List<String>> renamedCommands = new ArrayList<>();
  private final List<ModuleDirective> modules = new ArrayList<>();
  private byte[] standardInput = new byte[0];
  private Path file;

  private SaveLocation saveLocation = named -> named;

  /// Chooses where a file named in the configuration is saved.
  interface SaveLocation {
    Path of(Path named) throws IOException;
  }

  /// All settings with their defaults.
  public Config() {
    topics.put("Network", network.settings.settings());
    topics.put("TLS", tls.settings.settings());
    topics.put("General", general.settings.settings());
    topics.put("RDB snapshots", snapshots.settings.settings());
    topics.put("Append-only file (AOF)", appendOnly.settings.settings());
    topics.put("Replication", replication.settings.settings());
    topics.put("Security", security.settings.settings());
    topics.put("Clients", clients.settings.settings());
    topics.put("Memory", memory.settings.settings());
    topics.put("Encodings", encodings.settings.settings());
    topics.put("Monitoring", monitoring.settings.settings());
    topics.put("Cluster", cluster.settings.settings());
    topics.put("Raft", raft.settings.settings());
    topics.put("Raft clients", raftClients.settings.settings());
    topics.put("Raft authentication", raftAuth.settings.settings());
    all = topics.values().stream().flatMap(List::stream).toList();
  }

  private SettingIndex index() {
    if (index == null) {
      index = SettingIndex.of(all);
    }
    return index;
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
    return users.all();
  }

  /// The same users with the origin of each declaration.
  public DeclaredUsers declaredUsers() {
    return users;
  }

  /// The `rename-command` directives in order: each is a command and its new name, which is empty
  /// if the command is disabled. They are not settings, so CONFIG GET cannot reveal them.
  public List<List<String>> renamedCommands() {
    return renamedCommands;
  }

  /// The `loadmodule` directives. Once the server runs, they describe the plugins that are loaded.
  public List<ModuleDirective> modules() {
    return modules;
  }

  /// The configuration that was read from standard input, or no bytes.
  public byte[] standardInput() {
    return standardInput.clone();
  }

  void setStandardInput(byte[] text) {
    standardInput = text.clone();
  }

  /// Resolves a file named in the configuration. A relative path is looked up in the working
  /// directory first and then, as Redis does, in `dir`.
  public Path locate(String name) {
    Path path = Path.of(name);
    Path inDir = general.dir.get().resolve(path);
    return !Files.exists(path) && Files.exists(inDir) ? inDir : path;
  }

  void confine(SaveLocation saveLocation) {
    this.saveLocation = saveLocation;
  }

  /// Where to save a file named in the configuration. An embedded server gets a private copy in
  /// place of a file outside its directory.
  public Path writablePath(Path named) throws IOException {
    return saveLocation.of(named);
  }

  /// Declares a user: `user alice on >secret ~shop:* +@read`. It isn't a setting, since there may be many.
  ///
  /// @param words the name, then the rules
  /// @throws IllegalArgumentException if there is no name, or a user of that name already
  public void addUser(List<String> words) {
    users.add(words, DeclaredUsers.Origin.DIRECT);
  }

  /// What was set and changes nothing, as `name value`: see [IgnoredSettings].
  public List<String> withoutEffect() {
    List<Setting<?>> set = new ArrayList<>(ignored());
    set.removeIf(setting -> setting.isDefault() && !setting.isGiven());
    if (general.supervised.get().equals("upstart")) {
      set.add(general.supervised);
    }
    return set.stream().map(Config::describe).toList();
  }

  private static String describe(Setting<?> setting) {
    boolean showsValue = !setting.text().isEmpty() && !setting.name().equals("hash-seed");
    return showsValue ? setting.name() + " " + setting.text() : setting.name();
  }

  /// The settings that have an effect, by the heading of their topic.
  Map<String, List<Setting<?>>> topics() {
    return topics;
  }

  /// The settings that are accepted but have no effect.
  List<Setting<?>> ignored() {
    return index().ignored();
  }

  /// The settings that accept only their default value.
  List<Setting<?>> unsupported() {
    return index().unsupported();
  }

  /// Every setting that does something, subject by subject.
  public List<Setting<?>> all() {
    return all;
  }

  /// Every setting by each of its names, in the order of these.
  public Map<String, Setting<?>> byName() {
    return Collections.unmodifiableMap(index().byName());
  }

  /// The setting of that name in any case, or null.
  public Setting<?> find(String name) {
    return index().byName().get(name.toLowerCase(Locale.ROOT));
  }

  /// Whether the keys are partitioned by hash slot, which allows only one database.
  public boolean isSharded() {
    return cluster.clusterEnabled.get() || hasSeveralEngines();
  }

  /// Whether the process runs several engines, which share its heap.
  public boolean hasSeveralEngines() {
    return engineCount() > 1;
  }

  /// The number of engines in this process, each with its own clients.
  public long engineCount() {
    return raft.raftShards.get();
  }

  /// Whether the data is loaded from an RDB file or an AOF, and not from the Raft log.
  public boolean loadsDataFiles() {
    return raft.raftMembers.get().isEmpty();
  }
}
