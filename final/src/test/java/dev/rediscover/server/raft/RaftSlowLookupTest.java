package dev.rediscover.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.Replies;
import dev.rediscover.server.testing.ServerBuild;
import dev.rediscover.server.testing.ServerProcess;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A member whose resolver does not answer says so in its log, and joins once the resolver answers.
@Timeout(240)
class RaftSlowLookupTest {
  private static final String RELEASE_PROPERTY = "rediscover.test.releaseLookups";

  /// Resolves every name to loopback, but only once a file exists. It runs in the child JVM.
  public static final class BlockedResolver extends InetAddressResolverProvider
      implements InetAddressResolver {
    @Override
    public InetAddressResolver get(Configuration configuration) {
      return this;
    }

    @Override
    public String name() {
      return "blocked";
    }

    @Override
    public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
        throws UnknownHostException {
      Poll.until("the release", () -> Files.exists(Path.of(System.getProperty(RELEASE_PROPERTY))));
      return Stream.of(InetAddress.getByAddress(host, new byte[] {127, 0, 0, 1}));
    }

    @Override
    public String lookupByAddress(byte[] address) throws UnknownHostException {
      throw new UnknownHostException();
    }
  }

  @TempDir Path folder;

  @Test
  void localHostName_isNamedAsTheCause() throws IOException {
    Path hostName = Path.of("/proc/sys/kernel/hostname");
    // The JDK does not resolve this name.
    assumeFalse(Files.exists(hostName) && Files.readString(hostName).strip().equals("localhost"));
    joinsAfterWarning("127.0.0.1", "Waiting for this host's own name");
  }

  @Test
  void nameInRaftMembers_isNamedAsTheCause() throws IOException {
    joinsAfterWarning("member.test", "Waiting for member.test to resolve");
  }

  private void joinsAfterWarning(String host, String warning) throws IOException {
    Path services = Files.createDirectories(folder.resolve("classes/META-INF/services"));
    Files.writeString(
        services.resolve(InetAddressResolverProvider.class.getName()),
        BlockedResolver.class.getName());
    Path release = folder.resolve("release");
    Path log = Files.createFile(folder.resolve("log"));
    int port = FreePorts.next();
    String classPath =
        folder.resolve("classes") + File.pathSeparator + ServerBuild.current().classPath();
    List<String> command =
        ServerBuild.of(classPath).with("-D" + RELEASE_PROPERTY + "=" + release).command();
    command.addAll(List.of("--bind", "127.0.0.1", "--port", "" + port, "--save", ""));
    command.addAll(List.of("--dir", folder.toString(), "--logfile", log.toString()));
    command.addAll(List.of("--raft-members", host + ":" + port));

    try (var _ = ServerProcess.begin(command)) {
      Poll.until("the warning", () -> read(log).contains(warning));
      assertThat(read(log)).doesNotContain("leads the group");
      Files.createFile(release);
      Poll.until("a leader", () -> read(log).contains("leads the group"));
      assertThat(Replies.ask(port, "SET", "key", "value")).isEqualTo("+OK\r\n");
    }
  }

  private static String read(Path log) {
    return Unchecked.get(() -> Files.readString(log));
  }
}
