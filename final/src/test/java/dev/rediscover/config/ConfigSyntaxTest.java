package dev.rediscover.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Configuration files as other Redis versions, editors and YAML users write them.
final class ConfigSyntaxTest {
  private static final String HASH = "5e88".repeat(16);

  @TempDir private Path folder;

  private Config read(String name, String text, Charset encoding) throws IOException {
    Config config = new Config();
    ConfigFile.read(Files.writeString(folder.resolve(name), text, encoding), config);
    return config;
  }

  private Config read(String name, String text) throws IOException {
    return read(name, text, UTF_8);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "012345",
        "0x1F",
        "1_000",
        "1e3",
        "1.10",
        "+7",
        "12:30:45",
        "on",
        "No",
        "true",
        "null",
        "~",
        "2024-01-02",
        ".inf",
        "0b11",
        "pässwörd"
      })
  void yamlScalarIsReadAsTyped(String typed) throws IOException {
    assertThat(read("a.yaml", "requirepass: " + typed).security.requirepass.get()).isEqualTo(typed);
  }

  @ParameterizedTest
  @CsvSource({
    "unixsocketperm, 0770, 0770",
    "dbfilename, 1.10, 1.10",
    "appendonly, true, yes",
    "protected-mode, Off, no",
    "tls-auth-clients, false, no",
    "maxmemory, 1_000_000, 1000000",
    "port, 0x1F90, 8080",
    "save, null, ''",
    "logfile, ~, ''"
  })
  void unambiguousYamlTypesKeepTheirMeaning(String name, String typed, String value)
      throws IOException {
    assertThat(read("a.yaml", name + ": " + typed).find(name).text()).isEqualTo(value);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "port: 07000",
        "timeout: 1:30",
        "requirepass: #secret",
        "raft-secret: #secret",
        "requirepass: &secret",
        "requirepass: !secret",
        "requirepass: [secret]",
        "requirepass: {secret}",
        "bind: &a [*a]"
      })
  void ambiguousYamlIsRejectedWithItsLine(String line) {
    assertThatThrownBy(() -> read("a.yaml", "hz: 10\n" + line + "\n"))
        .hasMessageContaining("a.yaml, line 2: ");
  }

  /// `HASH` stands for a password hash, and `|` for a line break.
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          user: app on >old ~* +@all #HASH -@dangerous; 1
          user: app on >old ~* +@all #HASH; 1
          user: app on >old ~* +@all #typo -@dangerous (+get ~a) # the app; 1
          user: "app on >old ~* +@all" #HASH off; 1
          user:|  - bob on >😀 # a comment|  - app on >old ~* +@all #HASH -@dangerous|hz: 9; 3
          user:|- app on >old ~* +@all|  #HASH -@dangerous; 3
          user:|  bob: on|  app: on >old ~* +@all #HASH -@dangerous; 3
          user:|  app: #HASH on; 2
          user:|  app: #HASH|    on ~* +@all; 2
          user:|  app:|    - on|    - #HASH|    - +@all; 4
          user:|  app: [on, +@all,|    #HASH, -@dangerous,|    ~*]; 3
          hz: 9|masterauth:|  #secret; 3
          tls-key-file-pass: #secret; 1
          """)
  void ruleOrSecretThatACommentCutsIsRejectedWithItsLine(String lines, int line) {
    for (String lineBreak : List.of("\n", "\r\n")) {
      String text = lines.replace("HASH", HASH).replace("|", lineBreak);
      assertThatThrownBy(() -> read("a.yaml", text))
          .hasMessageContainingAll("a.yaml, line " + line + ": ", "in quotes", "space after #")
          .hasMessageNotContaining(HASH);
    }
  }

  @Test
  void ordinaryCommentsAndQuotedHashesLoad() throws IOException {
    String text =
        """
        requirepass: a#b #production
        masterauth: "c #d" #quoted
        raft-secret:
        #masteruser: bob
        masteruser: e
          #indented
        hz: 9 #fast
        user: #all of them
          - a on +@all # -@dangerous
          - b on +@all #admin (temporary), turn off later
          - c on +@all #-@dangerous
          #- d on #HASH +@all
          - "e on #HASH" #see #123
          - >-
            f on #HASH
            -@dangerous
        #HASH
        """;
    Config config = read("a.yaml", text.replace("HASH", HASH));
    assertThat(config.security.requirepass.get()).isEqualTo("a#b");
    assertThat(config.replication.masterauth.get()).isEqualTo("c #d");
    assertThat(config.users())
        .containsExactly(
            List.of("a", "on", "+@all"),
            List.of("b", "on", "+@all"),
            List.of("c", "on", "+@all"),
            List.of("e", "on", "#" + HASH),
            List.of("f", "on", "#" + HASH, "-@dangerous"));
  }

  @Test
  void yamlDirectivesKeepTheirText() throws IOException {
    Config config =
        read(
            "a.yaml",
            """
            user: ["alice on >pä€"]
            rename-command:
              FLUSHALL: ""
              CONFIG: 0123
            """);
    assertThat(config.users()).containsExactly(List.of("alice", "on", ">pä€"));
    assertThat(config.renamedCommands())
        .containsExactly(List.of("FLUSHALL", ""), List.of("CONFIG", "0123"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"# c\n\nport: 7\n", "---\nport: 7\n", "{\"port\": 7}", "port 7\n"})
  void formatIsDetectedFromTheContent(String text) throws IOException {
    assertThat(read("my.cfg", text).network.port.get()).isEqualTo(7);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void byteOrderMarkIsSkipped(String encoding) throws IOException {
    Charset charset = Charset.forName(encoding);
    Path included = Files.writeString(folder.resolve("b.conf"), "\uFEFFhz 7\r\n", charset);
    String text =
        "\uFEFFrequirepass pä\r\ninclude " + ConfigWords.word(included.toString()) + "\r\n";
    Config config = read("a.conf", text, charset);
    assertThat(config.security.requirepass.get()).isEqualTo("pä");
    assertThat(config.general.hz.get()).isEqualTo(7);

    Config yaml = read("a.cfg", "\uFEFFhz: 8\r\n", charset);
    yaml.general.hz.set("9");
    ConfigRewrite.write(yaml.file(), yaml, List.of());
    assertThat(yaml.file()).hasContent("hz: 9");
  }

  @Test
  void bytesThatAreNotUtf8AreKept() {
    byte[] value = {'p', (byte) 0xE4, (byte) 0xFF, 0};
    byte[] marked = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF, 'p', (byte) 0xE4, (byte) 0xFF, 0};
    assertThat(ConfigText.withoutBom(value)).isEqualTo(value);
    assertThat(ConfigText.withoutBom(marked)).isEqualTo(value);
    assertThat(ConfigText.withoutBom(new byte[] {(byte) 0xFF})).containsExactly(0xFF);
    assertThat(ConfigText.withoutBom(new byte[] {(byte) 0xFF, (byte) 0xFE})).isEmpty();
    assertThat(ConfigText.withoutBom(new byte[0])).isEmpty();
  }

  @Test
  void carriageReturnEndsAComment() throws IOException {
    assertThat(read("a.conf", "# c\rrequirepass x\r").security.requirepass.get()).isEqualTo("x");
  }

  @Test
  void harmlessSettingsOfOtherVersionsAreReported() throws IOException {
    Config config =
        read(
            "a.conf",
            """
            locale-collate ""
            gopher-enabled no
            list-max-ziplist-value 64
            server_cpulist 0-7:2
            hash-seed secret
            tls-auth-clients-user off
            """);
    assertThat(config.withoutEffect())
        .containsExactlyInAnyOrder(
            "locale-collate",
            "gopher-enabled no",
            "list-max-ziplist-value 64",
            "server-cpulist 0-7:2",
            "hash-seed");
  }

  @ParameterizedTest
  @CsvSource({
    "primaryauth x, masterauth, x",
    "commandlog-execution-slower-than 5, slowlog-log-slower-than, 5",
    "loglevel nothing, loglevel, nothing",
    "replicaof NO ONE, replicaof, ''",
    "repl-diskless-load flush-before-load, repl-diskless-load, disabled",
    "shutdown-on-sigterm failover save, shutdown-on-sigterm, save",
    "cluster-config-file /data/nodes.conf, cluster-config-file, /data/nodes.conf"
  })
  void spellingsOfOtherVersionsAreHonored(String line, String name, String value)
      throws IOException {
    assertThat(read("a.conf", line).find(name).text()).isEqualTo(value);
  }

  @ParameterizedTest
  @CsvSource({
    "locale-colate x, unknown setting 'locale-colate'",
    "tls-auth-clients-user CN, is not supported",
    "socket-mark-id 7, is not supported",
    "cluster-databases 16, is not supported",
    "loadmodule, wrong number of arguments",
    "rename-command FLUSHALL, wrong number of arguments",
    "replicaof host, wrong number of arguments"
  })
  void unsafeOrMisspelledSettingIsAnError(String line, String reason) {
    assertThatThrownBy(() -> read("a.conf", line)).hasMessageContaining(reason);
  }

  @Test
  void relativeIncludeIsFoundInTheDataDirectory() throws IOException {
    Files.writeString(folder.resolve("only-here.conf"), "hz 7\n");
    Config config =
        read("a.conf", "dir " + ConfigWords.word(folder.toString()) + "\ninclude only-here.conf\n");
    assertThat(config.general.hz.get()).isEqualTo(7);
  }
}
