package dev.rediscover.server.memory;

import dev.rediscover.server.memory.Topology.Step;
import dev.rediscover.server.testing.RunningServer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Writes that take a node to its memory ceiling. The node may refuse any of them with `OOM`.
///
/// Thread: one.
@NullMarked
final class HeavyWorkload {
  /// The hash tag of the main workload. Its slot is in the upper half.
  static final String TAG = "{d}";

  private static final int BATCH_BYTES = 512 << 10;
  private static final int COMMAND_BYTES = 32 << 10;
  private static final int[] ELEMENT_BYTES = {200, 900, 900, 3000, 7000, 20_000};
  private static final int[] EFFECT_BYTES = {16, 200, 1000, 1000};
  private static final int EFFECTS_MAX = 40_000;

  /// Values are cut from this text, which is cheap and leaves little to compress.
  private static final String TEXT = randomText(64 << 10);

  /// Its arguments are the command, the number of writes and of distinct targets, and a value.
  private static final String OVERWRITE =
      """
      for i = 1, tonumber(ARGV[2]) do
        local target = i % tonumber(ARGV[3])
        if ARGV[1] == 'SET' then
          redis.call('SET', KEYS[1] .. ':' .. target, i .. ARGV[4])
        else
          redis.call('HSET', KEYS[1], target, i .. ARGV[4])
        end
      end
      """;

  private enum Type {
    STRING,
    HASH,
    SET,
    SORTED_SET,
    LIST,
    STREAM
  }

  private final Topology topology;
  private final Supplier<CappedNode> node;
  private final String tag;

  /// The keys that may exist, in groups that are deleted together.
  private final List<List<String>> groups = new ArrayList<>();

  private int names;

  HeavyWorkload(Topology topology, Supplier<CappedNode> node, String tag) {
    this.topology = topology;
    this.node = node;
    this.tag = tag;
  }

  private static String randomText(int length) {
    var text = new StringBuilder();
    new Random(0).ints(length, '0', 'z').forEach(text::appendCodePoint);
    return text.toString();
  }

  /// The writes to mix with a topology's events. The caller fills the node after each one.
  List<Step> writes() {
    return List.of(
        new Step("FLUSHALL ASYNC", _ -> flush()),
        new Step("UNLINK and a large string", applied(this::largeString)),
        new Step("UNLINK and a large transaction", applied(this::transaction)),
        new Step("UNLINK and a script with many effects", applied(this::script)));
  }

  /// More writes would make a primary disconnect a replica that is still receiving the large one.
  private Consumer<SplittableRandom> applied(Consumer<SplittableRandom> write) {
    return write.andThen(_ -> topology.awaitCaughtUp());
  }

  /// Writes large collections, mostly of one type, until the node refuses or evicts at its ceiling.
  /// Usually most of them are made by COPY, which is much cheaper than sending and logging them.
  void fill(SplittableRandom random) {
    Type usual = Type.values()[random.nextInt(Type.values().length)];
    int copies = random.nextInt(4) == 0 ? 0 : 5;
    long evicted = number("stats", "evicted_keys");
    topology.await(
        "the node is full",
        () -> {
          Type any = Type.values()[random.nextInt(Type.values().length)];
          boolean isAccepted = collection(random, random.nextInt(8) == 0 ? any : usual, copies);
          return (!isAccepted || number("stats", "evicted_keys") != evicted) && isNearCeiling();
        });
  }

  private boolean isNearCeiling() {
    String info = node.get().call("INFO", "memory").getFirst();
    return Long.parseLong(RunningServer.value(info, "memory_ceiling_used"))
        > Long.parseLong(RunningServer.value(info, "memory_ceiling")) * 3 / 4;
  }

  private long number(String section, String field) {
    return Long.parseLong(node.get().info(section, field));
  }

  private boolean collection(SplittableRandom random, Type type, int copies) {
    int size = ELEMENT_BYTES[random.nextInt(ELEMENT_BYTES.length)];
    int batches = random.nextInt(1, 5);
    SplittableRandom values = random.split();
    List<String> group = newGroup();
    boolean isAccepted = true;
    for (int i = 0; i < batches && isAccepted; i++) {
      isAccepted = send(additions(values, type, group, size, BATCH_BYTES));
    }
    for (int i = 0; i < copies && isAccepted; i++) {
      isAccepted = copy(group);
    }
    return isAccepted;
  }

  private boolean copy(List<String> source) {
    List<String> group = newGroup();
    List<String[]> commands = new ArrayList<>();
    for (String key : source) {
      group.add(tag + names++);
      commands.add(words("COPY", key, group.getLast()));
    }
    return send(commands);
  }

  private List<String> newGroup() {
    groups.add(new ArrayList<>(List.of(tag + names++)));
    return groups.getLast();
  }

  /// Commands that add about this many bytes to the group's first key, or as new string keys.
  private List<String[]> additions(
      SplittableRandom random, Type type, List<String> group, int size, long bytes) {
    List<String[]> commands = new ArrayList<>();
    String key = group.getFirst();
    int elements = Math.max(1, COMMAND_BYTES / size);
    for (long added = 0; added < bytes; added += (long) elements * size) {
      List<String> words =
          new ArrayList<>(
              switch (type) {
                case STRING -> List.of("MSET");
                case HASH -> List.of("HSET", key);
                case SET -> List.of("SADD", key);
                case SORTED_SET -> List.of("ZADD", key);
                case LIST -> List.of("RPUSH", key);
                case STREAM -> List.of("XADD", key, "*");
              });
      for (int i = 0; i < elements; i++) {
        String name = "" + names++;
        switch (type) {
          case STRING -> {
            group.add(tag + name);
            words.add(tag + name);
          }
          case HASH, SORTED_SET, STREAM -> words.add(name);
          case SET, LIST -> {}
        }
        words.add(name + value(random, size));
      }
      commands.add(words.toArray(String[]::new));
    }
    return commands;
  }

  private static String value(SplittableRandom random, int size) {
    int start = random.nextInt(TEXT.length() - size);
    return TEXT.substring(start, start + size);
  }

  void flush() {
    groups.clear();
    topology.await("FLUSHALL runs", () -> send(List.<String[]>of(words("FLUSHALL", "ASYNC"))));
  }

  /// Deletes about this share of the data.
  void unlink(SplittableRandom random, int percent) {
    SplittableRandom choices = random.split();
    List<String[]> commands = new ArrayList<>();
    for (List<String> group : groups) {
      if (choices.nextInt(100) < percent) {
        for (int i = 0; i < group.size(); i += 1000) {
          List<String> words = new ArrayList<>(List.of("UNLINK"));
          words.addAll(group.subList(i, Math.min(i + 1000, group.size())));
          commands.add(words.toArray(String[]::new));
        }
        group.clear();
      }
    }
    groups.removeIf(List::isEmpty);
    topology.await("UNLINK runs", () -> send(commands));
  }

  /// Finds nearly the largest string that the node accepts, whose effect is as large.
  private void largeString(SplittableRandom random) {
    unlink(random, random.nextInt(50, 101));
    String script = "redis.call('SET', KEYS[1], string.rep(ARGV[1], ARGV[2]))";
    String key = newGroup().getFirst();
    String piece = value(random, 20_000);
    long pieces = number("memory", "memory_ceiling") / 3 / piece.length();
    while (pieces > 0
        && !send(List.<String[]>of(words("EVAL", script, "1", key, piece, "" + pieces)))) {
      pieces = pieces * 3 / 4;
    }
  }

  /// Finds nearly the largest transaction that the node accepts.
  private void transaction(SplittableRandom random) {
    unlink(random, random.nextInt(50, 101));
    Type type = Type.values()[random.nextInt(Type.values().length)];
    int size = ELEMENT_BYTES[random.nextInt(ELEMENT_BYTES.length)];
    long bytes = number("memory", "memory_ceiling") / 3;
    List<String[]> writes = additions(random, type, newGroup(), size, bytes);
    for (int count = writes.size(); count > 0; count = count * 2 / 3) {
      List<String[]> commands = new ArrayList<>(writes.subList(0, count));
      commands.addFirst(words("MULTI"));
      commands.add(words("EXEC"));
      if (send(commands)) {
        return;
      }
    }
  }

  /// A script that the node stops with `OOM` keeps its earlier writes, so its effects are the most
  /// that the node accepts.
  private void script(SplittableRandom random) {
    unlink(random, random.nextInt(50, 101));
    send(List.<String[]>of(smallEffects(random, random.nextDouble(0.5, 1))));
  }

  /// A script that overwrites small values, with effects of up to this share of the ceiling.
  String[] smallEffects(SplittableRandom random, double share) {
    int size = EFFECT_BYTES[random.nextInt(EFFECT_BYTES.length)];
    long writes = Math.min(EFFECTS_MAX, (long) (number("memory", "memory_ceiling") * share / size));
    long targets = writes / random.nextInt(2, 10);
    String command = random.nextBoolean() ? "SET" : "HSET";
    List<String> group = newGroup();
    String key = group.getFirst();
    for (int i = 0; command.equals("SET") && i < targets; i++) {
      group.add(key + ":" + i);
    }
    List<String> words = new ArrayList<>(List.of("EVAL", OVERWRITE, "1", key, command));
    Collections.addAll(words, "" + writes, "" + targets, value(random, size));
    return words.toArray(String[]::new);
  }

  private static String[] words(String... words) {
    return words;
  }

  /// Returns whether every command succeeded. A node may also close the connection, because it has
  /// no room for a request or has lost its leadership.
  private boolean send(List<String[]> commands) {
    List<String> replies = node.get().send(commands);
    List<String> errors =
        replies.stream().flatMap(String::lines).filter(line -> line.startsWith("-")).toList();
    for (String error : errors) {
      if (!error.matches("-(EXECABORT|OOM|ERR .*OOM) .*") && !topology.isLegal(error)) {
        throw new AssertionError("a write got " + error);
      }
    }
    return errors.isEmpty() && replies.size() == commands.size();
  }
}
