package dev.rediscover.compare;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.NullMarked;

/// Repeats a [CommandForm] on one server. Every server gets the same arguments in the same order.
@NullMarked
final class CommandLoad implements AutoCloseable {
  private static final int LOAD_DEPTH = 1000;

  /// Batches are encoded once and reused, because that costs more than the server's work.
  private static final int DISTINCT_BATCHES = 32;

  /// Only one batch is kept if it has more bytes than this.
  private static final int LARGE_BATCH = 1 << 16;

  final Server server;
  private final Connection connection;
  private final Map<CommandData, List<String[]>> datasets = new EnumMap<>(CommandData.class);

  CommandLoad(Server server) throws IOException {
    this.server = server;
    this.connection = server.connect();
  }

  /// Replaces the server's data with that of the form.
  ///
  /// @throws RedisError if the server rejects the data or the form
  Repeater prepare(CommandForm form) throws IOException {
    connection.call("FLUSHALL", "SYNC");
    List<String[]> commands = datasets.computeIfAbsent(form.data(), CommandData::commands);
    for (int i = 0; i < commands.size(); i += LOAD_DEPTH) {
      connection.drain(encode(commands.subList(i, Math.min(i + LOAD_DEPTH, commands.size()))));
    }
    String dump =
        form.template().text.contains("{dump}") ? (String) connection.call("DUMP", "key") : "";
    var repeater =
        new Repeater(
            form.template(),
            new CommandTemplate.Values(form.data(), form.data().text(1), dump, new Random(1)));
    // Unlike a batch, a single call shows the message of an error.
    for (String[] command : repeater.next()) {
      connection.call(command);
    }
    return repeater;
  }

  /// The number of error replies so far, which the timed batches do not look for.
  long errors() throws IOException {
    String stats = (String) connection.call("INFO", "stats");
    return Long.parseLong(Server.field(stats, "total_error_replies"));
  }

  private static byte[] encode(List<String[]> commands) {
    var bytes = new ByteArrayOutputStream();
    commands.forEach(command -> bytes.writeBytes(Connection.encode(command)));
    return bytes.toByteArray();
  }

  @Override
  public void close() throws IOException {
    connection.close();
  }

  /// A form whose data is in the server.
  final class Repeater {
    private final CommandTemplate template;
    private final CommandTemplate.Values values;
    private final Map<Integer, byte[][]> batchesByDepth = new HashMap<>();
    private int serial;

    private Repeater(CommandTemplate template, CommandTemplate.Values values) {
      this.template = template;
      this.values = values;
    }

    private List<String[]> next() {
      int index = values.random().nextInt(values.data().size - CommandTemplate.RANGE + 1);
      return template.expand(values, index, serial++);
    }

    /// The server's CPU time per repetition, over `count` pipelines of `depth` repetitions.
    double cpuMicros(int depth, int count) throws IOException {
      byte[][] batches = batchesByDepth.computeIfAbsent(depth, _ -> new byte[DISTINCT_BATCHES][]);
      CpuClock.Sample before = server.cpu();
      for (int i = 0; i < count; i++) {
        int slot = batches[0] != null && batches[0].length > LARGE_BATCH ? 0 : i % DISTINCT_BATCHES;
        if (batches[slot] == null || template.isSerial()) {
          var bytes = new ByteArrayOutputStream();
          for (int repetition = 0; repetition < depth; repetition++) {
            bytes.writeBytes(encode(next()));
          }
          batches[slot] = bytes.toByteArray();
        }
        connection.drain(batches[slot]);
      }
      return server.cpu().since(before) / 1000.0 / depth / count;
    }
  }
}
