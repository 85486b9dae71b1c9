package dev.rediscover.consensus;

import dev.rediscover.lessons.fixture.Poll;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Three servers of this process with real agreed logs. Their copies are lists of words.
///
/// Thread: test.
final class ThreeServers implements AutoCloseable {
  private static final long ANSWER_SECONDS = 3;

  /// What one server makes of one log.
  ///
  /// Thread: those of the log, and the test's.
  static final class Text implements Copy, Leadership {
    private final List<String> words = new ArrayList<>();
    private Place last = new Place(0, 0);
    private volatile boolean leads;

    @Override
    public synchronized CompletableFuture<byte[]> apply(Place at, byte[] entry) {
      last = at;
      words.add(new String(entry, StandardCharsets.UTF_8));
      return CompletableFuture.completedFuture(
          ("word " + words.size()).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public synchronized void load(Path snapshot) throws IOException {
      words.clear();
      if (snapshot != null) {
        words.addAll(Files.readAllLines(snapshot));
      }
    }

    @Override
    public synchronized CompletableFuture<Place> save(Path file) {
      try {
        Files.write(file, words);
        return CompletableFuture.completedFuture(last);
      } catch (IOException failed) {
        return CompletableFuture.failedFuture(failed);
      }
    }

    @Override
    public void lead() {
      leads = true;
    }

    @Override
    public void follow(Member leader) {
      leads = false;
    }

    synchronized List<String> words() {
      return List.copyOf(words);
    }
  }

  private final List<Member> members;
  private final Path folder;
  private final LogSettings settings;
  private final AgreedLogs[] servers = new AgreedLogs[3];
  private final Cuts[] cuts = {new Cuts(), new Cuts(), new Cuts()};
  private final List<Map<Integer, Text>> texts = new ArrayList<>();

  ThreeServers(Path folder, LogSettings settings) throws IOException {
    this.folder = folder;
    this.settings = settings;
    members = MemberPorts.free(servers.length);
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
            cuts[server],
            group -> {
              Text text = own.computeIfAbsent(group, _ -> new Text());
              return new AgreedLogs.Part(text, text);
            });
    return servers[server];
  }

  /// Drops the requests that a server sends. It still receives and answers those of the others.
  void mute(int server) {
    for (Cuts each : cuts) {
      each.set(List.of(members.get(server)));
    }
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

  /// Waits until a server leads a group.
  int leader(int group) {
    int[] found = {-1};
    Poll.until(
        "somebody leads group " + group,
        () -> {
          for (int i = 0; i < servers.length; i++) {
            if (servers[i] != null && text(i, group).leads) {
              found[0] = i;
            }
          }
          return found[0] >= 0;
        });
    return found[0];
  }

  /// Appends to whoever leads until that's acknowledged, under one number.
  String append(int group, UUID who, long number, String word) {
    var answer = new String[1];
    Poll.until(
        "\"" + word + "\" is acknowledged",
        () -> {
          try {
            byte[] bytes =
                log(leader(group), group)
                    .append(who, number, word.getBytes(StandardCharsets.UTF_8))
                    .get(ANSWER_SECONDS, TimeUnit.SECONDS);
            answer[0] = new String(bytes, StandardCharsets.UTF_8);
            return true;
          } catch (IOException | ExecutionException | TimeoutException again) {
            return false;
          } catch (InterruptedException ended) {
            throw new IllegalStateException(ended);
          }
        });
    return answer[0];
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
