package dev.rediscover.simulator.trace;

import dev.rediscover.simulator.NodeView;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Encodes a trace as the JSON that `viewer.js` reads. Texts and cells repeat from step to step, so
/// each is stored once and referred to by its index.
@NullMarked
public final class TraceJson {
  private final Map<String, Integer> texts = new LinkedHashMap<>();
  private final Map<NodeView.Cell, Integer> cells = new LinkedHashMap<>();
  private final Map<Integer, Integer> indexById = new HashMap<>();

  private TraceJson() {}

  /// The result has no `<`, so it is safe inside a `script` element.
  public static String of(Trace trace, int nodes, boolean isViolated) {
    var json = new TraceJson();
    trace.steps().forEach(step -> json.indexById.put(step.id, json.indexById.size()));
    String steps = array(trace.steps(), json::step);
    return String.format(
        Locale.ROOT,
        "{\"nodes\":%d,\"isViolated\":%b,\"isLog\":%b,\"isLogInferred\":%b,\n"
            + "\"violatedIndex\":%d,\"faults\":%s,\n\"steps\":%s,\n\"cells\":%s,\n\"texts\":%s}",
        nodes,
        isViolated,
        trace.display().isLog(),
        trace.display().isLogInferred(),
        trace.display().violatedIndex(),
        array(
            trace.periods(),
            each -> tuple(each.from(), each.until(), quoted(each.text()), each.isolated())),
        steps,
        array(json.cells.keySet(), TraceJson::cell),
        array(json.texts.keySet(), TraceJson::quoted));
  }

  private String step(TraceStep step) {
    return tuple(
        step.time,
        indexById.getOrDefault(step.cause, -1),
        step.isRoutine() ? 1 : 0,
        array(step.rows, this::row),
        array(step.views.entrySet(), each -> view(each.getKey(), each.getValue())),
        step.causeRow,
        array(
            step.messages.stream().filter(each -> each.fate != TraceStep.Fate.DELIVERED).toList(),
            TraceJson::undelivered));
  }

  private static String undelivered(TraceStep.Message message) {
    return tuple(message.row, message.to, message.fate == TraceStep.Fate.LOST);
  }

  private String row(TraceStep.Row row) {
    String kind = row.kind().name().toLowerCase(Locale.ROOT);
    return tuple(row.node(), index(texts, kind), index(texts, row.sentence()));
  }

  private String view(int node, NodeView view) {
    return tuple(
        node,
        index(texts, view.role()),
        index(texts, view.detail()),
        array(view.cells(), cell -> index(cells, cell)));
  }

  private static String cell(NodeView.Cell cell) {
    return tuple(
        cell.from(),
        cell.to(),
        quoted(cell.label()),
        quoted(cell.note()),
        cell.color(),
        cell.isSettled());
  }

  private static <T> int index(Map<T, Integer> table, T value) {
    return table.computeIfAbsent(value, _ -> table.size());
  }

  private static String tuple(Object... values) {
    return array(List.of(values), value -> value);
  }

  private static <T> String array(Collection<T> values, Function<T, Object> encoder) {
    return values.stream()
        .map(value -> encoder.apply(value).toString())
        .collect(Collectors.joining(",", "[", "]"));
  }

  private static String quoted(String text) {
    var out = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char letter = text.charAt(i);
      if (letter < ' ' || "\"\\<".indexOf(letter) >= 0 || Character.isSurrogate(letter)) {
        out.append(String.format(Locale.ROOT, "\\u%04x", (int) letter));
      } else {
        out.append(letter);
      }
    }
    return out.append('"').toString();
  }
}
