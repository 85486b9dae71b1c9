package dev.rediscover.project.harness;

import dev.rediscover.history.Anomaly;
import dev.rediscover.history.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// The steps of a failed check, and the choice of those that explain the failure.
final class Transcript {
  private static final int LAST_LINES = 12;
  private static final int RELATED_REQUESTS = 3;

  /// A message and the next one in the other direction on its lane, which is null if none came.
  record Exchange(Step request, Step reply) {
    List<Step> steps() {
      return reply == null ? List.of(request) : List.of(request, reply);
    }
  }

  private final List<Step> steps;
  private final List<Exchange> exchanges = new ArrayList<>();
  private final Set<Step> marked = new HashSet<>();
  private final Set<Step> pinned = new HashSet<>();
  private boolean showsEnd = true;

  Transcript(List<Step> steps) {
    this.steps = List.copyOf(steps);
    // A lane on which the test acts as a server begins with a received message.
    var requestKinds = new HashMap<String, Step.Kind>();
    var waiting = new HashMap<String, List<Integer>>();
    var answered = new HashMap<String, Integer>();
    for (Step step : steps.stream().filter(Step::isMessage).toList()) {
      List<Integer> requests = waiting.computeIfAbsent(step.lane(), _ -> new ArrayList<>());
      if (requestKinds.computeIfAbsent(step.lane(), _ -> step.kind()) == step.kind()) {
        requests.add(exchanges.size());
        exchanges.add(new Exchange(step, null));
      } else if (answered.getOrDefault(step.lane(), 0) < requests.size()) {
        int index = requests.get(answered.merge(step.lane(), 1, Integer::sum) - 1);
        exchanges.set(index, new Exchange(exchanges.get(index).request(), step));
      }
    }
  }

  List<Step> steps() {
    return steps;
  }

  List<Exchange> exchanges() {
    return exchanges;
  }

  boolean isMarked(Step step) {
    return marked.contains(step);
  }

  /// Marks the last message of the thread that failed, with its request.
  ///
  /// @param request the request whose reply is wrong or missing, or null if it is not known
  Transcript blame(long thread, Step request) {
    Step last =
        steps.reversed().stream()
            .filter(step -> step.thread() == thread && step.kind() != Step.Kind.NOTE)
            .findFirst()
            .orElse(null);
    if (last != null) {
      pinned.add(last);
    }
    return blame(request == null ? last : request);
  }

  /// Marks the exchange that contains this step, unless it is null.
  Transcript blame(Step culprit) {
    exchanges.reversed().stream()
        .filter(exchange -> culprit != null && exchange.steps().contains(culprit))
        .findFirst()
        .ifPresent(exchange -> {
          marked.addAll(exchange.steps());
          pinRelated(exchange.request());
        });
    pinned.addAll(marked);
    return this;
  }

  /// Keeps the last other requests on the same keys, which usually include the write that was lost.
  private void pinRelated(Step request) {
    List<String> keys = RequestKeys.of(request.text());
    var seen = new HashSet<>(Set.of(request.text()));
    exchanges.reversed().stream()
        .filter(other -> other.request().nanos() < request.nanos())
        .filter(other -> !Collections.disjoint(keys, RequestKeys.of(other.request().text())))
        .filter(other -> seen.add(other.request().text()))
        .limit(RELATED_REQUESTS)
        .forEach(other -> pinned.addAll(other.steps()));
  }

  /// Marks the reply that no order explains, and the last write acknowledged before its request.
  Transcript blame(Anomaly anomaly) {
    showsEnd = false;
    mark(anomaly.wrong());
    anomaly.operations().stream()
        .filter(operation -> operation.to() < anomaly.wrong().from())
        .filter(operation -> !operation.command().getFirst().equals("GET"))
        .max(Comparator.comparingLong(Operation::to))
        .ifPresent(this::mark);
    pinned.addAll(marked);
    return this;
  }

  /// The history's clock is the transcript's, and an operation encloses its exchange most tightly.
  private void mark(Operation operation) {
    String command = StageClient.describe(operation.command());
    exchanges.stream()
        .filter(exchange -> exchange.reply() != null && exchange.request().text().equals(command))
        .filter(exchange -> exchange.request().nanos() >= operation.from())
        .filter(exchange -> exchange.reply().nanos() <= operation.to())
        .max(
            Comparator.comparing(
                    (Exchange exchange) -> exchange.reply().text().contains(operation.answer()))
                .thenComparingLong(
                    exchange -> exchange.reply().nanos() - exchange.request().nanos()))
        .ifPresent(exchange -> marked.addAll(exchange.steps()));
  }

  /// The lines of the failure screen.
  String summary() {
    return excerpt(0, 0, showsEnd ? LAST_LINES : 0).stream()
        .map(Repeats.Line::text)
        .collect(Collectors.joining("\n"));
  }

  /// The events and the steps that explain the failure, with a summary line for each gap.
  ///
  /// @param aroundEvents how many lines to keep on each side of an event
  /// @param aroundMarks how many lines to keep on each side of a step that explains the failure
  /// @param atEnd how many of the last lines to keep
  List<Repeats.Line> excerpt(int aroundEvents, int aroundMarks, int atEnd) {
    List<Repeats.Line> lines = Repeats.collapse(steps, pinned);
    boolean[] isKept = new boolean[lines.size()];
    for (int i = 0; i < lines.size(); i++) {
      Step step = lines.get(i).step();
      int reach = pinned.contains(step) ? aroundMarks : step.isEvent() ? aroundEvents : -1;
      for (int j = Math.max(0, i - reach); j <= i + reach && j < lines.size(); j++) {
        isKept[j] = true;
      }
    }
    // A cycle counts as one line, within limits, so that the steps before a poll stay in view.
    for (int i = lines.size() - 1, left = atEnd; i >= 0 && left > 0; i--) {
      isKept[i] = true;
      left -= lines.get(i).isCycle() && lines.size() - i < 2 * atEnd ? 0 : 1;
    }
    var excerpt = new ArrayList<Repeats.Line>();
    for (int start = 0, end; start < lines.size(); start = end) {
      // A summary refers to the lines before it, so it cannot follow a gap.
      end = start;
      while (end < lines.size() && (!isKept[end] || (end > start && lines.get(end).isSummary()))) {
        end++;
      }
      if (end - start > 1 || (end > start && lines.get(start).isSummary())) {
        int count = lines.subList(start, end).stream().mapToInt(Repeats.Line::count).sum();
        excerpt.add(
            new Repeats.Line(lines.get(start).step(), "… " + count + " steps", count, false));
      } else {
        excerpt.add(lines.get(start));
        end = start + 1;
      }
    }
    return excerpt;
  }

  /// The time of a step since the first one.
  String seconds(Step step) {
    return String.format(Locale.ROOT, "%.4f", (step.nanos() - steps.getFirst().nanos()) / 1e9);
  }

  /// Every step with its time. An exclamation mark precedes those that failed.
  String text() {
    return steps.stream()
        .map(step -> seconds(step) + (isMarked(step) ? " ! " : "   ") + step.line() + "\n")
        .collect(Collectors.joining());
  }
}
