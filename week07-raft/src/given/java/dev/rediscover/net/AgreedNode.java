package dev.rediscover.net;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.Session;
import dev.rediscover.consensus.AgreedLog;
import dev.rediscover.consensus.AgreedLogs;
import dev.rediscover.consensus.Leadership;
import dev.rediscover.consensus.LogSettings;
import dev.rediscover.consensus.Member;
import dev.rediscover.consensus.Quiet;
import dev.rediscover.consensus.ReadWay;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.sharding.Slots;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// A node of a group that agrees on every write: your store, your commands and your protocol, on top of a log that Apache
/// Ratis keeps.
///
/// ```
///   SET ──▶ the gate ──▶ the log ──▶ a majority has it ──▶ NodeCopy runs it ──▶ its reply
///   GET ──▶ the gate ──▶ "do I still lead?" ─────────────▶ your store
/// ```
///
/// Thread: any; what it knows of clients is guarded by the lock of its [SingleNode].
public final class AgreedNode implements Leadership, AgreedCommands.Group, AutoCloseable {
  private static final long ENTRIES_KEPT = 1_000;
  private static final LogSettings SETTINGS = LogSettings.DEFAULT.keeping(ENTRIES_KEPT);

  /// The bound of everybody else.
  private static final long NEW = -1;

  private final Member self;
  private final NodeCopy copy = new NodeCopy(System::currentTimeMillis);

  /// What clients wait for, by their number.
  private final Map<Long, CompletableFuture<byte[]>> asked = new HashMap<>();

  /// How old an answer may be for those who have said READONLY, as long as they are connected.
  private final Map<Session, Long> bounds = new WeakHashMap<>();

  private final AgreedLogs logs;
  private final AgreedLog log;
  private final RespServer server;
  private volatile Member leader;

  /// Joins a group, or goes on in it.
  ///
  /// @param members all of them at the very first start; none for a node that is to be added later
  /// @param folder where its log is
  public AgreedNode(Member self, List<Member> members, Path folder) throws IOException {
    this.self = self;
    copy.node().plugIn(this::pass);
    logs = AgreedLogs.open(self, folder, SETTINGS, _ -> new AgreedLogs.Part(copy, this));
    log = logs.join(0, members);
    AgreedCommands.addTo(copy.node(), this, bounds);
    server = RespServer.start(copy.node(), self.port(), RespServer.CLIENTS_MAX, Terminal::tell);
  }

  @Override
  public void lead() {
    leader = self;
  }

  @Override
  public void follow(Member whom) {
    leader = whom;
  }

  @Override
  public Member leader() {
    return leader;
  }

  @Override
  public boolean leads() {
    return self.equals(leader);
  }

  @Override
  public AgreedLog log() {
    return log;
  }

  /// Sends writes to the log, and asks for reads whether this node may answer. The command comes here again when the log
  /// has answered.
  private boolean pass(Call call, RespWriter reply) {
    if (copy.isLog(call.session())) {
      return true;
    }
    long client = call.session().id();
    CompletableFuture<byte[]> answer = asked.remove(client);
    if (answer != null) {
      byte[] bytes = resultOf(answer);
      reply.raw(bytes, 0, bytes.length);
      return !call.command().isWrite();
    }
    answer = call.command().isWrite() ? write(call) : read(call);
    if (answer == null) {
      return true;
    }
    asked.put(client, answer);
    CompletableFuture<Void> end = answer.handle((_, _) -> null);
    copy.node().hold(end::join);
    return false;
  }

  private static byte[] resultOf(CompletableFuture<byte[]> answer) {
    try {
      return answer.join();
    } catch (CompletionException failed) {
      throw new RespError(
          "TRYAGAIN The leader has changed. The command may or may not have been applied");
    }
  }

  private CompletableFuture<byte[]> write(Call call) {
    if (!leads()) {
      throw elsewhere(call);
    }
    boolean isNumbered = call.is(0, "ONCE");
    byte[] entry =
        AgreedCommand.of(
                call.nowMillis(), call.session().database(), call.words(), isNumbered ? 3 : 0)
            .entry();
    if (!isNumbered) {
      return log.append(entry);
    }
    try {
      return log.append(UUID.fromString(call.word(1).toString()), call.integer(2), entry);
    } catch (IllegalArgumentException wrong) {
      throw new RespError("ERR ONCE wants a UUID, a number and a command");
    }
  }

  /// What a read waits for; null for nothing.
  private CompletableFuture<byte[]> read(Call call) {
    if (keys(call).isEmpty()) {
      return null;
    }
    long bound = bounds.getOrDefault(call.session(), NEW);
    return switch (ReadWay.of(leads(), bound, ageMillis())) {
      case CONFIRM -> log.confirm().thenApply(_ -> new byte[0]);
      case ANSWER -> null;
      case REDIRECT -> throw elsewhere(call);
    };
  }

  /// How old this node's copy may be.
  long ageMillis() {
    try {
      return leads() ? 0 : log.ageMillis();
    } catch (IOException gone) {
      throw new RespError("CLUSTERDOWN " + gone.getMessage());
    }
  }

  private static List<Slice> keys(Call call) {
    List<Slice> keys = new ArrayList<>();
    call.command().keys().forEach(call.words(), (at, _) -> keys.add(call.word(at)));
    return keys;
  }

  private RespError elsewhere(Call call) {
    Member there = leader;
    if (there == null || there.equals(self)) {
      return new RespError("CLUSTERDOWN No leader is known");
    }
    List<Slice> keys = keys(call);
    int slot = keys.isEmpty() ? 0 : Slots.of(keys.getFirst());
    return new RespError("MOVED " + slot + " " + there.address());
  }

  @Override
  public void close() throws IOException {
    server.close();
    logs.close();
  }

  /// Serves until it is killed.
  ///
  /// @param arguments its own `host:port`, its folder, and those of all members; only the first two for a node that is
  ///     to be added
  public static void main(String... arguments) throws IOException, InterruptedException {
    if (arguments.length < 2) {
      throw Terminal.refuse("Usage: ./course lab agreed-node HOST:PORT FOLDER [MEMBER...]");
    }
    Quiet.please();
    Member self = Member.parse(arguments[0]).getFirst();
    List<Member> members =
        Member.parse(String.join(" ", List.of(arguments).subList(2, arguments.length)));
    LabPorts.requireFree(self.port());
    LabPorts.requireFree(self.raftPort());
    AgreedNode node = start(self, members, Path.of(arguments[1]));
    var _ = node.logs.conflict().thenAcceptAsync(Terminal::refuse);
    Terminal.greet(node.copy.node(), self.port());
    Terminal.tick(node::ageMillis);
  }

  /// Ends the process if that fails: Ratis' threads would keep it alive.
  private static AgreedNode start(Member self, List<Member> members, Path folder)
      throws IOException {
    try {
      return new AgreedNode(self, members, folder);
    } catch (IOException | RuntimeException failed) {
      Throwable why = failed.getCause() == null ? failed : failed.getCause();
      if (why instanceof IOException) {
        // Another node has this folder, or this port.
        throw Terminal.refuse(why.getMessage());
      }
      Terminal.tell(why);
      System.exit(1);
      throw failed;
    }
  }
}
