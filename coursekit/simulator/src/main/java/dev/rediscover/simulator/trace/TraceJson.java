package dev.rediscover.simulator.trace;

import com.google.gson.stream.JsonWriter;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.simulator.NodeView;
import java.io.IOException;
import java.io.StringWriter;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Encodes a trace as the JSON that `viewer.js` reads. Texts and cells repeat from step to step, so
/// each is stored once and referred to by its index.
@NullMarked
public final class TraceJson {
  private final Map<String, Integer> texts = new LinkedHashMap<>();
  private final Map<NodeView.Cell, Integer> cells = new LinkedHashMap<>();
  private final Map<Integer, Integer> indexById = new HashMap<>();
  private final JsonWriter json;

  private TraceJson(JsonWriter json) {
    this.json = json;
  }

  /// The result has no `<`, so it is safe inside a `script` element.
  public static String of(Trace trace, int nodes, boolean isViolated) {
    var text = new StringWriter();
    var json = new JsonWriter(text);
    json.setHtmlSafe(true);
    Unchecked.run(() -> new TraceJson(json).write(trace, nodes, isViolated));
    return text.toString();
  }

  private void write(Trace trace, int nodes, boolean isViolated) throws IOException {
    trace.steps().forEach(step -> indexById.put(step.id, indexById.size()));
    json.beginObject();
    json.name("nodes").value(nodes);
    json.name("isViolated").value(isViolated);
    json.name("isLog").value(trace.display().isLog());
    json.name("isLogInferred").value(trace.display().isLogInferred());
    json.name("violatedIndex").value(trace.display().violatedIndex());
    json.name("faults");
    tuples(
        trace.periods(),
        each ->
            json.value(each.from()).value(each.until()).value(each.text()).value(each.isolated()));
    // The steps fill the tables of cells and texts, so they come first.
    json.name("steps");
    tuples(trace.steps(), this::step);
    json.name("cells");
    tuples(cells.keySet(), this::cell);
    json.name("texts").beginArray();
    for (String text : texts.keySet()) {
      json.value(text);
    }
    json.endArray().endObject();
  }

  private void step(TraceStep step) throws IOException {
    json.value(step.time).value(indexById.getOrDefault(step.cause, -1));
    json.value(step.isRoutine() ? 1 : 0);
    tuples(step.rows, this::row);
    tuples(step.views.entrySet(), each -> view(each.getKey(), each.getValue()));
    json.value(step.causeRow);
    tuples(
        step.messages.stream().filter(each -> each.fate != TraceStep.Fate.DELIVERED).toList(),
        each -> json.value(each.row).value(each.to).value(each.fate == TraceStep.Fate.LOST));
  }

  private void row(TraceStep.Row row) throws IOException {
    String kind = row.kind().name().toLowerCase(Locale.ROOT);
    json.value(row.node()).value(index(texts, kind)).value(index(texts, row.sentence()));
  }

  private void view(int node, NodeView view) throws IOException {
    json.value(node).value(index(texts, view.role())).value(index(texts, view.detail()));
    json.beginArray();
    for (NodeView.Cell cell : view.cells()) {
      json.value(index(cells, cell));
    }
    json.endArray();
  }

  private void cell(NodeView.Cell cell) throws IOException {
    json.value(cell.from()).value(cell.to()).value(cell.label()).value(cell.note());
    json.value(cell.color()).value(cell.isSettled());
  }

  private static <T> int index(Map<T, Integer> table, T value) {
    return table.computeIfAbsent(value, _ -> table.size());
  }

  /// Writes an array that has one array of fields for each value.
  private <T> void tuples(Iterable<T> values, Fields<T> fields) throws IOException {
    json.beginArray();
    for (T value : values) {
      json.beginArray();
      fields.write(value);
      json.endArray();
    }
    json.endArray();
  }

  private interface Fields<T> {
    void write(T value) throws IOException;
  }
}
