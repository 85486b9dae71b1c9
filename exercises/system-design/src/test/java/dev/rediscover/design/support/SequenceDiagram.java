package dev.rediscover.design.support;

import dev.rediscover.design.support.DiagramLayout.Row;
import dev.rediscover.embedded.RediscoverNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Records what named clients send to Redis and to the fakes, in the order in which they send it,
/// and draws it as ASCII text. Operations outside [#as], [#call] and [#run] are not recorded.
public final class SequenceDiagram {
  private static final ThreadLocal<Client> CURRENT = new ThreadLocal<>();

  private record Client(SequenceDiagram diagram, int lifeline) {}

  private final DiagramLayout layout;
  private final DiagramLabels labels;
  private final Map<Integer, String> nodesByPort = new ConcurrentHashMap<>();
  private final List<Row> rows = new ArrayList<>();

  /// Creates a diagram with these lifelines, from left to right. Commands go to the lifeline
  /// `Redis`, unless their node has a [name][#name].
  ///
  /// @param design the class whose public methods and script constants name the arrows
  public SequenceDiagram(Class<?> design, String... lifelines) {
    labels = new DiagramLabels(design);
    layout = new DiagramLayout(List.of(lifelines));
  }

  /// Draws the commands for a node on the given lifeline.
  public void name(RediscoverNode node, String lifeline) {
    nodesByPort.put(node.port(), lifeline);
  }

  /// Replaces text in the steps that follow, such as a value that differs from run to run.
  public synchronized void replace(String regex, String replacement) {
    labels.replace(regex, replacement);
  }

  /// Wraps an operation for [SteppedCall] or [Race], so that its steps are drawn as the client's.
  public <T> Callable<T> as(String client, Supplier<T> operation) {
    return () -> call(client, operation);
  }

  /// Runs an operation now, and draws its steps as the client's. Calls may be nested.
  public <T> T call(String client, Supplier<T> operation) {
    Client outer = CURRENT.get();
    CURRENT.set(new Client(this, layout.indexOf(client)));
    try {
      return operation.get();
    } finally {
      CURRENT.set(outer);
    }
  }

  /// Like [#call], for an operation without a result.
  public void run(String client, Runnable operation) {
    call(
        client,
        () -> {
          operation.run();
          return null;
        });
  }

  /// Draws a line across all lifelines, for an event such as a jump of the clock.
  public synchronized void note(String text) {
    rows.add(new Row(0, 0, DiagramLayout.ACROSS, text));
  }

  /// Marks one lifeline, and prints its name followed by the text.
  public void note(String lifeline, String text) {
    mark(lifeline, DiagramLayout.NOTE, text);
  }

  /// Draws the lifeline dotted until its next step.
  public void stall(String lifeline) {
    mark(lifeline, DiagramLayout.STALL, "stalls");
  }

  /// Ends the lifeline, unless it takes part in a later step.
  public void crash(String lifeline) {
    mark(lifeline, DiagramLayout.CRASH, "crashes");
  }

  /// Draws a request from the calling client to a fake, and returns the reply. A fake calls this
  /// after its checkpoint. Outside a recorded operation, nothing is drawn.
  public static <T> T message(String lifeline, String request, T reply) {
    send(lifeline, request).accept(reply);
    return reply;
  }

  /// Draws a request without a reply.
  public static void message(String lifeline, String request) {
    var _ = send(lifeline, request);
  }

  /// Draws a command, and returns the consumer of its reply.
  static Consumer<Object> command(int port, List<String> words) {
    Client client = CURRENT.get();
    if (client == null) {
      return _ -> {};
    }
    SequenceDiagram diagram = client.diagram;
    return send(diagram.nodesByPort.getOrDefault(port, "Redis"), diagram.labels.command(words));
  }

  /// The diagram, in lines of fewer than 80 columns. Repeated steps are folded, and the middle of a
  /// long run is left out.
  public synchronized List<String> lines() {
    return layout.draw(rows);
  }

  /// Prints the diagram, followed by an empty line.
  public void print() {
    lines().forEach(System.out::println);
    System.out.println();
  }

  private static Consumer<Object> send(String lifeline, String request) {
    Client client = CURRENT.get();
    return client == null ? _ -> {} : client.diagram.arrow(client.lifeline, lifeline, request);
  }

  private synchronized Consumer<Object> arrow(int from, String to, String request) {
    int index = rows.size();
    String label = labels.withOperation(labels.clean(request));
    rows.add(new Row(from, layout.indexOf(to), DiagramLayout.ARROW, label));
    return reply -> addReply(index, reply);
  }

  private synchronized void addReply(int index, Object reply) {
    Row row = rows.get(index);
    String text = row.text() + DiagramLayout.REPLY + labels.clean(DiagramLabels.reply(reply));
    rows.set(index, new Row(row.from(), row.to(), row.symbol(), text));
  }

  private synchronized void mark(String lifeline, char symbol, String text) {
    int index = layout.indexOf(lifeline);
    rows.add(new Row(index, index, symbol, lifeline + " " + labels.clean(text)));
  }
}
