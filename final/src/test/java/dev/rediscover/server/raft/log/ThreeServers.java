package dev.rediscover.server.raft.log;

import dev.rediscover.consensus.Cuts;
import dev.rediscover.consensus.Member;
import dev.rediscover.consensus.RedisEngine;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.RaftHosts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/// Three servers of this process with real agreed logs. Their copies are lists of words.
///
/// Thread: test.
final class ThreeServers implements AutoCloseable {
  private static final long ANSWER_SECONDS = 3;

  /// What one server makes of one log.
  ///
  /// Thread: those of the log, and the test's.
  static final class Text implements RedisEngine {
    private final List<String> words = new ArrayList<>();
    private TermIndex last = TermIndex.valueOf(0, 0);

    @Override
    public synchronized CompletableFuture<Void> apply(TermIndex at, byte[] entry) {
      last = at;
      words.add(new String(entry, StandardCharsets.UTF_8));
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public synchronized void load(Path snapshot) throws IOException {
      words.clear();
      if (snapshot != null) {
        words.addAll(Files.readAllLines(snapshot));
      }
    }

    @Override
    public synchronized CompletableFuture<TermIndex> save(Path file) {
      try {
        Files.write(file, words);
        return CompletableFuture.completedFuture(last);
      } catch (IOException failed) {
        return CompletableFuture.failedFuture(failed);
      }
    }

    synchronized List<String> words() {
      return List.copyOf(words);
    }
  }

  private final List<Member> members;
  private final Path folder;
  private final LogSettings settings;
  private final AgreedLogs[] servers = new AgreedLogs[3];
  private final ClientId client = ClientId.randomId();
  private final List<Map<Integer, Text>> texts = new ArrayList<>();

  ThreeServers(Path folder, LogSettings settings) throws IOException {
    this.folder = folder;
    this.settings = settings;
    members = RaftHosts.freeMembers(servers.length);
    members.forEach(_ -> texts.add(new ConcurrentHashMap<>()));
  }

  List<Member> members() {
    return members;
  }

  AgreedLogs start(int server) throws IOException {
    Map<Integer, Text> own = texts.get(server);
    own.clear();
    servers[server] =
        AgreedLogs.open(
            members.get(server),
            folder.resolve("" + server),
            settings,
            new Cuts(),
            group -> own.computeIfAbsent(group, _ -> new Text()),
            List.of());
    return servers[server];
  }

  void stop(int server) throws IOException {
    servers[server].close();
    servers[server] = null;
  }

  Text text(int server, int group) {
    return texts.get(server).getOrDefault(group, new Text());
  }

  AgreedLog log(int server, int group) throws IOException {
    return servers[server].join(group, members);
  }

  /// Sends a word to the leader until it is committed. Ratis' retry cache drops repeated call IDs.
  void append(int group, long callId, String word) {
    Poll.until(
        "\"" + word + "\" is acknowledged",
        () -> {
          try {
            for (int server = 0; server < servers.length; server++) {
              if (servers[server] != null && submit(log(server, group).division(), callId, word)) {
                return true;
              }
            }
            return false;
          } catch (IOException | ExecutionException | TimeoutException again) {
            return false;
          } catch (InterruptedException ended) {
            throw new IllegalStateException(ended);
          }
        });
  }

  private boolean submit(RaftServer.Division member, long callId, String word)
      throws IOException, ExecutionException, TimeoutException, InterruptedException {
    var request =
        RaftClientRequest.newBuilder()
            .setClientId(client)
            .setServerId(member.getId())
            .setGroupId(member.getMemberId().getGroupId())
            .setCallId(callId)
            .setMessage(Message.valueOf(word))
            .setType(RaftClientRequest.writeRequestType())
            .build();
    return member.getInfo().isLeaderReady()
        && member
            .getRaftServer()
            .submitClientRequestAsync(request)
            .get(ANSWER_SECONDS, TimeUnit.SECONDS)
            .isSuccess();
  }

  @Override
  public void close() throws IOException {
    for (AgreedLogs server : servers) {
      if (server != null) {
        server.close();
      }
    }
  }
}
