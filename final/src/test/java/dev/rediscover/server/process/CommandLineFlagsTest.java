package dev.rediscover.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.config.Config;
import dev.rediscover.config.ConfigWords;
import dev.rediscover.config.ModuleDirective;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Flags and the file of settings: what they may say, and what a mistake is answered.
final class CommandLineFlagsTest {
  @TempDir private Path folder;
  private final StringWriter printed = new StringWriter();
  private final Config config = new Config();
  private InputStream input = InputStream.nullInputStream();

  private boolean apply(String... arguments) {
    return CommandLineFlags.apply(arguments, config, input, new PrintWriter(printed, true));
  }

  private AbstractThrowableAssert<?, ?> assertRefused(String... arguments) {
    return assertThatThrownBy(() -> apply(arguments)).isInstanceOf(IllegalArgumentException.class);
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  @Test
  void help_tellsEveryFlag_andStartsNothing() {
    assertThat(apply("--help")).isFalse();
    assertThat(printed.toString())
        .contains("--port", "--bind", "--maxmemory", "--maxmemory-policy", "--requirepass")
        .contains("--config", "(6379)", "./serve");
  }

  @Test
  void version_isTold() {
    assertThat(apply("--version")).isFalse();
    assertThat(printed.toString()).startsWith("Rediscover");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--port x | --port x: argument couldn't be parsed into an integer",
        "--port 65536 | --port 65536: argument must be between 0 and 65535 inclusive",
        "--maxmemory lots | --maxmemory lots: argument must be a memory value",
        "--protected-mode perhaps | --protected-mode perhaps: argument must be 'yes' or 'no'",
        "--no-such-flag | unknown flag '--no-such-flag'; ./serve --help lists the flags",
        "--port 1 -x | --port 1 -x: argument couldn't be parsed into an integer",
        "--requirepass a b | --requirepass a b: wrong number of arguments",
        "- word | word: not a flag; ./serve --help lists the flags",
        "--rdma-port 1 | --rdma-port 1: RDMA is not supported, so the value must be '0'",
        "word | word: no such file",
        "--include nowhere.conf | --include: nowhere.conf: no such file",
        "--include a b | --include: wrong number of arguments",
        "--user | --user: wrong number of arguments",
      })
  void badFlag_isOneSentence(String arguments, String sentence) {
    assertRefused(arguments.split(" ")).hasMessage(sentence);
  }

  @Test
  void flagWithoutValue_isOneSentence() {
    assertRefused("--port").hasMessageContaining("--port").hasMessageNotContaining("\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "nosuch: 1 | unknown setting 'nosuch'",
        "port: abc | port: argument couldn't be parsed into an integer",
        "maxmemory-policy: best | maxmemory-policy: argument(s) must be one of the following: ",
        "just words | expected lines like `port: 6379`",
        "a: [ | line 2: invalid YAML: ",
      })
  void badLineOfTheFile_isOneSentenceWithTheFile(String line, String sentence) throws IOException {
    Path file = write("s.yaml", line + "\n");
    assertRefused("--config", file.toString())
        .hasMessageStartingWith(file.toString())
        .hasMessageContaining(sentence)
        .hasMessageNotContaining("\n");
  }

  @Test
  void fileOfStrangeBytes_isOneSentence() throws IOException {
    Path file = Files.write(folder.resolve("s.yaml"), new byte[] {(byte) 0xff, 0, 1, 2});
    assertRefused("--config", file.toString())
        .hasMessageStartingWith(file.toString())
        .hasMessageNotContaining("\n");
    Path control = write("c.yaml", "port: \u0001\n");
    assertRefused("--config", control.toString())
        .hasMessageStartingWith(control.toString())
        .hasMessageNotContaining("\n");
  }

  @Test
  void settingTwiceInTheFile_isOneSentence() throws IOException {
    Path file = write("s.yaml", "port: 1\nport: 2\n");
    assertRefused("--config", file.toString())
        .hasMessageStartingWith(file + ", line ")
        .hasMessageContaining("port")
        .hasMessageNotContaining("\n");
  }

  @Test
  void missingFile_isOneSentence() {
    Path file = folder.resolve("nowhere.yaml");
    assertThatThrownBy(() -> apply("--config", file.toString()))
        .hasMessage(file + ": no such file");
    assertRefused("--config", folder.toString())
        .hasMessage(folder + ": is a directory, not a file");
  }

  @Test
  void file_yamlsOwnTypes_areTheTextsThatWereMeant() throws IOException {
    Path file =
        write(
            "s.yaml",
            """
            # a comment
            port: 7000
            bind: [127.0.0.1, "-::1"]
            protected-mode: no
            requirepass: 12345
            maxmemory: 1gb
            client-output-buffer-limit: normal 1mb 512kb 10
            """);
    assertThat(apply("--config", file.toString())).isTrue();
    assertThat(config.network.port.get()).isEqualTo(7000);
    assertThat(config.network.bind.get()).isEqualTo("127.0.0.1 -::1");
    assertThat(config.network.protectedMode.get()).isFalse();
    assertThat(config.security.requirepass.get()).isEqualTo("12345");
    assertThat(config.memory.maxmemory.get()).isEqualTo(1L << 30);
    assertThat(config.clients.clientOutputBufferLimit.text())
        .startsWith("normal 1048576 524288 10 slave ");
  }

  @ParameterizedTest
  @CsvSource({
    "100, 100",
    "1b, 1",
    "1k, 1000",
    "1kb, 1024",
    "2M, 2000000",
    "2mB, 2097152",
    "1g, 1000000000",
    "1gb, 1073741824"
  })
  void memory_inEachUnit_isBytes(String text, long bytes) {
    assertThat(apply("--maxmemory", text)).isTrue();
    assertThat(config.memory.maxmemory.get())
        .as("--maxmemory %s: k, m and g are 1000s, kb, mb and gb are 1024s", text)
        .isEqualTo(bytes);
  }

  @Test
  void emptyFile_changesNothing() throws IOException {
    Path file = write("s.yaml", "# nothing\n");
    assertThat(apply("--config", file.toString())).isTrue();
    assertThat(config.network.port.get()).isEqualTo(6379);
  }

  /// What a user of Redis has: the file that came with it, changed here and there.
  @Test
  void redisConf_isTaken_andFlagsBehindItWin() throws IOException {
    Path more = folder.resolve("conf.d");
    Files.createDirectory(more);
    Files.writeString(more.resolve("b.conf"), "timeout 8\n");
    Files.writeString(more.resolve("a.conf"), "timeout 7\nhz 20\n");
    Path file =
        write(
            "redis.conf",
            String.format(
                Locale.ROOT,
                """
                # a comment
                bind 127.0.0.1 -::1
                PORT 7000
                save 900 1
                save 300 10
                requirepass "a b\\x21"
                logfile ''
                  maxmemory 1gb
                client-output-buffer-limit replica 1mb 512kb 10
                activedefrag yes
                include %s
                """,
                ConfigWords.word(more + "/*.conf")));
    assertThat(apply(file.toString(), "--port", "7001", "--replicaof", "127.0.0.1", "7000"))
        .isTrue();
    assertThat(config.network.port.get()).isEqualTo(7001);
    assertThat(config.network.bind.get()).isEqualTo("127.0.0.1 -::1");
    assertThat(config.snapshots.save.get()).hasToString("900 1 300 10");
    assertThat(config.security.requirepass.get()).isEqualTo("a b!");
    assertThat(config.memory.maxmemory.get()).isEqualTo(1L << 30);
    assertThat(config.clients.clientOutputBufferLimit.text()).contains(" slave 1048576 524288 10 ");
    assertThat(config.general.hz.get()).isEqualTo(20);
    assertThat(config.network.timeout.get()).as("the last file's").isEqualTo(8);
    assertThat(config.replication.replicaof.get()).isEqualTo("127.0.0.1 7000");
    assertThat(config.withoutEffect()).containsExactly("activedefrag yes");
  }

  @ParameterizedTest
  @CsvSource({"save, ''", "save '', ''", "save 60 1, 60 1", "hz 1, 3600 1 300 100 60 10000"})
  void save_inTheFile(String line, String save) throws IOException {
    assertThat(apply(write("redis.conf", line).toString())).isTrue();
    assertThat(config.snapshots.save.get()).hasToString(save);
  }

  @ParameterizedTest
  @CsvSource({
    "save 900 1, 7 7, 900 1 7 7",
    "save 900 1, '', ''",
    "save '', 7 7, 7 7",
    "hz 1, 7 7, 7 7",
    "save 3600 1 300 100 60 10000, 7 7, 3600 1 300 100 60 10000 7 7"
  })
  void save_asAFlag_addsToThePointsOfTheFile(String line, String flag, String save)
      throws IOException {
    String file = write("redis.conf", line).toString();
    assertThat(apply(file, "--save", flag)).isTrue();
    assertThat(config.snapshots.save.get()).hasToString(save);
  }

  @Test
  void save_asAFlag_addsToThePointsOfAYamlFile() throws IOException {
    String file = write("s.yaml", "save: 900 1\n").toString();
    assertThat(apply(file, "--save", "7 7")).isTrue();
    assertThat(config.snapshots.save.get()).hasToString("900 1 7 7");
  }

  @Test
  void flagAndValue_mayBeOneWord() {
    assertThat(
            apply("--maxmemory 700mb", "--save 900 1", "--requirepass 'a b=c'", "--port", "7001"))
        .isTrue();
    assertThat(config.memory.maxmemory.get()).isEqualTo(700L << 20);
    assertThat(config.snapshots.save.get()).hasToString("900 1");
    assertThat(config.security.requirepass.get()).isEqualTo("a b=c");
    assertThat(config.network.port.get()).isEqualTo(7001);
  }

  @Test
  void include_withAWildcard_skipsMacMetadata() throws IOException {
    write("a.conf", "hz 12\n");
    write("._a.conf", "Mac OS X");
    write(".DS_Store", "Bud1");
    apply("--include=" + folder + "/*");
    assertThat(config.general.hz.get()).isEqualTo(12);
  }

  @Test
  void include_asAFlag_isReadAtItsPosition() throws IOException {
    String main = write("main", "hz 11\nsave 9 9\n").toString();
    String common = write("a.conf", "hz 12\nport 1\ntimeout 1\nsave 8 8\n").toString();
    write("b1.conf", "maxclients 5\nuser alice on\n");
    String pattern = "--include=" + folder + "/b*.conf";
    apply(main, "--port", "2", "--include", common, "--timeout", "3", pattern, "--save", "7 7");
    assertThat(config.general.hz.get()).isEqualTo(12);
    assertThat(config.network.port.get()).isEqualTo(1);
    assertThat(config.network.timeout.get()).isEqualTo(3);
    assertThat(config.clients.maxclients.get()).isEqualTo(5);
    assertThat(config.snapshots.save.get()).hasToString("9 9 8 8 7 7");
    assertThat(config.users()).containsExactly(List.of("alice", "on"));
    assertThat(config.file()).isEqualTo(Path.of(main));
  }

  @Test
  void directivesThatAreNotSettings_areFlags_inAnyCase() {
    apply(
        "--USER",
        "alice",
        "on",
        "-@all",
        "--user",
        "bob",
        "--Rename-Command",
        "KEYS",
        "",
        "--LoadModule",
        "a.jar",
        "x",
        "--SAVE",
        "--SlaveOf",
        "host 1",
        "--lua-replicate-commands",
        "yes");
    assertThat(config.users()).containsExactly(List.of("alice", "on", "-@all"), List.of("bob"));
    assertThat(config.renamedCommands()).containsExactly(List.of("KEYS", ""));
    assertThat(config.modules()).containsExactly(new ModuleDirective("a.jar", List.of("x")));
    assertThat(config.snapshots.save.get()).hasToString("");
    assertThat(config.replication.replicaof.get()).isEqualTo("host 1");
  }

  @ParameterizedTest
  @CsvSource({"--port 7001 -, 9", "--port 7001 --save -, 9", "--port 7001 --requirepass -, 0"})
  void lastDash_readsStandardInputBeforeTheFlags_unlessItIsAValue(String arguments, int timeout) {
    input = new ByteArrayInputStream("port 7000\ntimeout 9\n".getBytes(StandardCharsets.UTF_8));
    apply(arguments.split(" "));
    assertThat(config.network.port.get()).isEqualTo(7001);
    assertThat(config.network.timeout.get()).isEqualTo(timeout);
  }

  @Test
  void standardInput_isReadWhereADashStands() {
    input = new ByteArrayInputStream("port 7000\ntimeout 9\n".getBytes(StandardCharsets.UTF_8));
    assertThat(apply("-", "--port", "7001")).isTrue();
    assertThat(config.network.port.get()).isEqualTo(7001);
    assertThat(config.network.timeout.get()).isEqualTo(9);
  }

  @ParameterizedTest
  @CsvSource({
    "--save --port 1, ''",
    "--save=60 1 --port 1, 60 1",
    "--save 60 1 9 2 --port 1, 60 1 9 2"
  })
  void save_hasAsManyWordsAsComeBeforeTheNextFlag(String arguments, String save) {
    assertThat(apply(arguments.split(" "))).isTrue();
    assertThat(config.snapshots.save.get()).hasToString(save);
    assertThat(config.network.port.get()).isEqualTo(1);
  }

  @Test
  void saveWithNothingBehindIt_isNoSavePoint() throws IOException {
    Path file = write("redis.conf", "save \n");
    assertThat(apply(file.toString())).isTrue();
    assertThat(config.snapshots.save.get()).hasToString("");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "rename-comand CONFIG x | line 2: unknown setting 'rename-comand'",
        "port 70000 | line 2: port 70000: argument must be between 0 and 65535 inclusive",
        "requirepass a b | line 2: requirepass a b: wrong number of arguments",
        "port | line 2: port : wrong number of arguments",
        "requirepass 'a | line 2: unbalanced quotes",
        "rdma-port 1 | line 2: rdma-port 1: RDMA is not supported, so the value must be '0'",
        "include nowhere.conf | line 2: nowhere.conf: no such file",
      })
  void badLineOfRedisConf_isOneSentenceWithItsPlace(String line, String sentence)
      throws IOException {
    Path file = write("redis.conf", "\n" + line + "\n");
    assertThatThrownBy(() -> apply(file.toString()), "the line `%s` is refused", line)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(file + ", " + sentence);
  }

  @Test
  void fileThatIncludesItself_isOneSentence() throws IOException {
    Path file = folder.resolve("redis.conf");
    Files.writeString(file, "include " + ConfigWords.word(file.toString()) + "\n");
    assertRefused(file.toString()).hasMessageEndingWith("recursive include");
  }
}
