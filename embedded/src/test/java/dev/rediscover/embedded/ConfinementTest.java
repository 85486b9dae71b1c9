package dev.rediscover.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.config.Config;
import dev.rediscover.config.ConfigWords;
import dev.rediscover.config.Setting;
import dev.rediscover.embedded.direct.HostedServer;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/// An embedded server changes no file outside its directory.
class ConfinementTest {
  private static final String USERS = "user ann on nopass +@read\n";

  @TempDir private Path outside;
  private Path own;
  private Path users;

  @BeforeEach
  void createFiles() throws IOException {
    own = Files.createDirectory(outside.resolve("own"));
    users = Files.writeString(outside.resolve("users.acl"), USERS);
  }

  private Rediscover.Builder builder() {
    return Rediscover.builder().directory(own).setting("enable-protected-configs", "yes");
  }

  private static Jedis connect(Rediscover redis) {
    return new Jedis(redis.uri(), 60_000);
  }

  private void assertNothingChangedOutside() {
    assertThat(outside.toFile().list()).containsExactlyInAnyOrder("own", "users.acl");
    assertThat(users).hasContent(USERS);
  }

  private static void saveUser(Rediscover.Builder builder) {
    try (var redis = builder.start();
        var jedis = connect(redis)) {
      jedis.aclSetUser("bob");
      jedis.aclSave();
    }
  }

  @Test
  void includedFile_namesOnlyExternalFiles() throws IOException {
    List<String> lines =
        List.of("aclfile", "logfile", "pidfile", "unixsocket", "cluster-config-file").stream()
            .map(name -> name + " " + ConfigWords.word(users.toString()))
            .toList();
    Files.write(own.resolve("files.conf"), lines);
    Path file = Files.writeString(own.resolve("redis.conf"), "include files.conf");
    try (var redis = Rediscover.builder().configFile(file).start()) {
      try (var jedis = connect(redis)) {
        jedis.aclSetUser("bob");
        jedis.aclSave();
        assertThatThrownBy(jedis::configRewrite).hasMessageContaining("without a config file");
        assertNothingChangedOutside();
      }
      redis.reset();
      try (var jedis = connect(redis)) {
        assertThat(jedis.aclUsers()).containsExactly("ann", "default");
      }
    }
  }

  @Test
  void savedUsers_lastUntilTheOriginalIsEdited() throws IOException {
    var builder = builder().setting("aclfile", "../users.acl");
    saveUser(builder);
    assertNothingChangedOutside();

    try (var redis = builder.start();
        var jedis = connect(redis)) {
      assertThat(jedis.aclUsers()).containsExactly("ann", "bob", "default");
      Files.writeString(users, "user cy on\n");
      jedis.aclLoad();
      assertThat(jedis.aclUsers()).containsExactly("cy", "default");
    }
  }

  @Test
  void aclFileInsideTheDirectory_isSavedInPlace() throws IOException {
    Path inside = Files.copy(users, own.resolve("users.acl"));
    saveUser(builder().setting("aclfile", inside.toString()));
    assertThat(inside).content().contains("user bob");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void aclFileBehindASymbolicLink_isNotWritten() throws IOException {
    Files.createSymbolicLink(own.resolve("etc"), outside);
    Files.createSymbolicLink(own.resolve("link.acl"), users);
    saveUser(builder().setting("aclfile", "etc/users.acl"));
    saveUser(builder().setting("aclfile", "link.acl"));
    assertNothingChangedOutside();
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void temporaryDirectory_isDeletedWithoutFollowingSymbolicLinks() throws IOException {
    Path directory;
    try (var redis = Rediscover.builder().start()) {
      directory = redis.primary().directory();
      Files.createSymbolicLink(directory.resolve("etc"), outside);
      Files.createSymbolicLink(directory.resolve("broken"), outside.resolve("missing"));
    }
    assertThat(directory).doesNotExist();
    assertNothingChangedOutside();
  }

  @Test
  void configSet_movesFilesOnlyInsideTheDirectory() throws IOException {
    Path backup = Files.createDirectory(own.resolve("backup"));
    try (var redis = builder().start();
        var jedis = connect(redis)) {
      for (String line : List.of("dir ..", "appendonly yes dir ..", "dbfilename ..")) {
        assertThatThrownBy(() -> jedis.configSet(line.split(" ", -1)))
            .hasMessageContaining("inside the embedded server's directory");
      }
      jedis.configSet("dir", "backup", "dbfilename", "copy.rdb");
      jedis.save();
      assertThat(backup.resolve("copy.rdb")).exists();
      assertNothingChangedOutside();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "appenddirname, ..",
    "appendfilename, ..",
    "dbfilename, ''",
    "dbfilename, ../users.acl",
    "unixsocket, ../users.acl",
    "logfile, ../users.acl",
    "pidfile, ../users.acl"
  })
  void externalName_isRefusedWithAndWithoutAPort(String name, String value) throws IOException {
    for (boolean listens : List.of(true, false)) {
      try (var server = new HostedServer()) {
        assertThatThrownBy(() -> server.start(listens, "dir", own.toString(), name, value))
            .isInstanceOf(IllegalArgumentException.class)
            .hasMessageStartingWith(name);
      }
    }
    assertNothingChangedOutside();
  }

  @ParameterizedTest
  @ValueSource(strings = {".", ""})
  void aofWithoutASubdirectory_isLockedInside(String name) {
    try (var _ = builder().setting("appendonly", "yes").setting("appenddirname", name).start()) {
      assertThat(own.resolve("appendonly.aof.manifest")).exists();
      assertNothingChangedOutside();
    }
  }

  @Test
  void externalNodesFile_isCopiedOnce() throws IOException {
    var original = Rediscover.builder().directory(outside).setting("cluster-enabled", "yes");
    var copy =
        builder().setting("cluster-enabled", "yes").setting("cluster-config-file", "../nodes.conf");
    String id;
    try (var redis = original.start();
        var jedis = connect(redis)) {
      id = jedis.clusterMyId();
      assertThatThrownBy(copy::start).hasMessageContaining("in use by another cluster node");
    }
    String before = Files.readString(outside.resolve("nodes.conf"));

    for (int slot = 1; slot <= 2; slot++) {
      try (var redis = copy.start();
          var jedis = connect(redis)) {
        jedis.clusterAddSlots(slot);
        jedis.clusterSaveConfig();
        assertThat(jedis.clusterMyId()).isEqualTo(id);
        assertThat(jedis.clusterInfo()).contains("cluster_slots_assigned:" + slot);
      }
    }
    assertThat(outside.resolve("nodes.conf")).hasContent(before);
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void externalSocket_isReplacedOnlyIfStale() throws IOException {
    var address = UnixDomainSocketAddress.of(outside.resolve("s"));
    var builder = builder().setting("unixsocket", address.toString());
    try (var _ = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address)) {
      assertThatThrownBy(() -> builder.start().close()).hasMessageContaining("is in use");
    }
    try (var _ = builder.start();
        var client = SocketChannel.open(address)) {
      assertThat(client.isConnected()).isTrue();
    }
    assertNothingChangedOutside();
  }

  /// The TLS files are only read.
  @Test
  void everySettingThatNamesAFile_isTestedHere() {
    assertThat(new Config().all().stream().map(Setting::name))
        .filteredOn(name -> name.matches("(?!tls-).*((file|dir)(name)?|path|socket)"))
        .containsExactlyInAnyOrder(
            "aclfile",
            "appenddirname",
            "appendfilename",
            "cluster-config-file",
            "dbfilename",
            "dir",
            "logfile",
            "pidfile",
            "unixsocket");
  }
}
