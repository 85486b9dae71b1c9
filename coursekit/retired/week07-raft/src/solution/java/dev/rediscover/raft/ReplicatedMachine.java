package dev.rediscover.raft;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/// A service that several nodes run together. Clients see one of it, which never forgets what it has answered.
///
/// ```
///   ask ──▶ log ──▶ a majority has it ──▶ every node runs it ──▶ the one that was asked replies
/// ```
///
/// Thread: one.
public final class ReplicatedMachine implements RaftEffects {
  private record Waiting(long number, long request) {}

  private record Question(long request, String text) {}

  private final Service service;
  private final ServiceEffects effects;
  private final RaftNode node;
  private final int keep;
  private final Sessions sessions = new Sessions();

  /// Clients whose command is on its way through the log.
  private final Map<Long, Waiting> waiting = new HashMap<>();

  private final Map<Long, Question> questions = new HashMap<>();
  private long lastQuestion;

  /// @param members who votes, on the very first start
  /// @param keep how many entries the log may have before a snapshot takes their place
  public ReplicatedMachine(
      int self,
      Members members,
      RaftSettings settings,
      int keep,
      RaftStorage storage,
      Service service,
      ServiceEffects effects,
      RandomGenerator random) {
    this.service = service;
    this.effects = effects;
    this.keep = keep;
    node = new RaftNode(self, members, settings, storage, this, random);
  }

  public RaftNode node() {
    return node;
  }

  public void start(long now) throws IOException {
    step(now, new RaftEvent.Started());
  }

  public void tick(long now) throws IOException {
    step(now, new RaftEvent.Tick());
  }

  public void received(long now, int from, RaftMessage message) throws IOException {
    step(now, new RaftEvent.Received(from, message));
  }

  /// A client wants a command to be run.
  ///
  /// @param client its number, the same for all that it asks
  /// @param number which of its commands it is, counted by the client; the same one if it asks again
  public void run(long now, long request, long client, long number, String command)
      throws IOException {
    if (!node.isLeader()) {
      effects.redirect(request, node.election().leader());
      return;
    }
    waiting.put(client, new Waiting(number, request));
    step(now, new RaftEvent.Propose(client + " " + number + " " + command));
  }

  /// A client has a question. The answer knows everything that anybody was told before.
  public void read(long now, long request, String question) throws IOException {
    if (!node.isLeader()) {
      effects.redirect(request, node.election().leader());
      return;
    }
    questions.put(++lastQuestion, new Question(request, question));
    step(now, new RaftEvent.Read(lastQuestion));
  }

  /// Takes a node in or out, if that's possible now.
  public void change(long now, Members members) throws IOException {
    step(now, new RaftEvent.Change(members));
  }

  /// Makes another node the leader, if it's ready.
  public void handOver(long now, int to) throws IOException {
    step(now, new RaftEvent.HandOver(to));
  }

  private void step(long now, RaftEvent event) throws IOException {
    node.step(now, event);
    if (!node.isLeader()) {
      sendAway();
    }
    if (node.commit() - node.log().first() >= keep) {
      node.step(now, new RaftEvent.Compact(state()));
    }
  }

  /// This node leads no more. What it put into the log may still be committed, and run: clients ask again with the same
  /// number, so it runs once.
  private void sendAway() {
    int leader = node.election().leader();
    waiting.values().forEach(asked -> effects.redirect(asked.request(), leader));
    waiting.clear();
    questions.values().forEach(question -> effects.redirect(question.request(), leader));
    questions.clear();
  }

  @Override
  public void send(int to, RaftMessage message) {
    effects.send(to, message);
  }

  @Override
  public void wake(long at) {
    effects.wake(at);
  }

  @Override
  public void apply(long index, Entry entry) {
    if (entry.kind() != Entry.Kind.COMMAND) {
      return;
    }
    String[] words = entry.text().split(" ", 3);
    long client = Long.parseLong(words[0]);
    long number = Long.parseLong(words[1]);
    String answer = sessions.run(client, number, () -> service.run(words[2]));
    Waiting asked = waiting.get(client);
    if (asked != null && asked.number() == number && answer != null) {
      waiting.remove(client);
      effects.reply(asked.request(), answer);
    }
  }

  @Override
  public void readable(long id) {
    Question question = questions.remove(id);
    effects.reply(question.request(), service.read(question.text()));
  }

  /// Exercise 7.7: serializes the session table and the service's state in the format that
  /// [#restore(Snapshot)] reads.
  private String state() {
    // exercise 7.7 begin: serialize the sessions and the service for a snapshot
    String answers = sessions.save();
    return answers.length() + " " + answers + service.save();
    // exercise 7.7 end
  }

  @Override
  public void restore(Snapshot snapshot) {
    String state = snapshot.state();
    int space = state.indexOf(' ');
    int end = space + 1 + Integer.parseInt(state.substring(0, space));
    sessions.load(state.substring(space + 1, end));
    service.load(state.substring(end));
  }
}
