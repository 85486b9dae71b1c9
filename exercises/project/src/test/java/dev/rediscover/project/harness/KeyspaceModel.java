package dev.rediscover.project.harness;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// What a correct server may hold, given the commands and replies so far.
///
/// A key has several possible states if its deadline is close, if it may have been evicted, or if a
/// write to it was not acknowledged. Each reply rules out the states that would have given another
/// one, so the verdict does not depend on the speed of the machine.
final class KeyspaceModel {
  /// A change to these keys, or an event that concerns all keys if there are none.
  private record Step(List<String> keys, String text) {}

  private static final int CHANGES_SHOWN = 4;
  private static final int STEPS_SHOWN = 12;

  private final StageRun run;
  private final Map<String, Set<KeyState>> states = new TreeMap<>();
  private final List<Step> history = new ArrayList<>();
  private boolean isEvicting;

  KeyspaceModel(StageRun run) {
    this.run = run;
  }

  List<String> keys() {
    return List.copyOf(states.keySet());
  }

  boolean mayBe(String key, Predicate<KeyState> condition) {
    return statesOf(key).stream().anyMatch(condition);
  }

  /// The end of the last deadline that comes before `horizon`, or 0.
  long lastDeadlineBefore(long horizon) {
    return states.values().stream()
        .flatMap(Set::stream)
        .mapToLong(KeyState::latest)
        .filter(deadline -> deadline < horizon)
        .max()
        .orElse(0);
  }

  /// The number of keys, once the expired ones have been deleted.
  Expected size(long now) {
    Predicate<KeyState> isLive = state -> state.exists() && state.latest() >= now;
    long least = keys().stream().filter(key -> !mayBe(key, isLive.negate())).count();
    long most = keys().stream().filter(key -> mayBe(key, isLive)).count();
    return least == most ? Expected.integer(most) : Expected.integerBetween(least, most);
  }

  /// While the server is at its memory limit, any key may vanish at any time.
  void setEvicting(boolean isEvicting) {
    this.isEvicting = isEvicting;
    states.values().forEach(possible -> possible.add(KeyState.MISSING));
  }

  /// Allows the deadline to shift, as it does when MIGRATE transfers it as a TTL.
  void migrated(String key, long millis, ServerReply reply) {
    history.add(new Step(List.of(key), "MIGRATE " + key + " -> " + reply));
    var blurred = new LinkedHashSet<KeyState>();
    for (KeyState state : statesOf(key)) {
      blurred.add(
          state.hasDeadline()
              ? state.expiringBetween(state.earliest() - millis, state.latest() + millis)
              : state);
    }
    states.put(key, blurred);
  }

  /// Adds a fault or another event to the history of every key.
  void event(String text) {
    history.add(new Step(List.of(), "(" + text + ")"));
  }

  /// Records a command without a reply, which may or may not have run.
  void unacknowledged(ModelCommand command) {
    var outcomes = new ArrayList<>(combinations(command));
    for (Map<String, KeyState> data : combinations(command)) {
      command.apply(data);
      outcomes.add(data);
    }
    update(command, outcomes, command + ", not acknowledged");
  }

  /// Fails the check unless some possible state explains the reply.
  void acknowledged(ModelCommand command, ServerReply reply) {
    var outcomes = new ArrayList<Map<String, KeyState>>();
    var allowed = new TreeMap<String, Expected>();
    for (Map<String, KeyState> data : combinations(command)) {
      Expected expected = command.apply(data);
      allowed.put(expected.description(), expected);
      if (expected.accepts().test(reply)) {
        outcomes.add(data);
      }
    }
    if (outcomes.isEmpty()) {
      Expected any = allowed.values().stream().reduce(Expected::or).orElseThrow();
      String expected = any.description() + " for " + command;
      throw run.failure(expected + ", after:\n" + historyOf(command.keys()), any.contrast(reply));
    }
    update(command, outcomes, command + " -> " + reply);
  }

  private Set<KeyState> statesOf(String key) {
    return states.getOrDefault(key, Set.of(KeyState.MISSING));
  }

  /// Every combination of states in which the command may have found its keys.
  private List<Map<String, KeyState>> combinations(ModelCommand command) {
    List<Map<String, KeyState>> combinations = List.of(Map.of());
    for (String key : new LinkedHashSet<>(command.keys())) {
      var found = new LinkedHashSet<KeyState>();
      for (KeyState state : statesOf(key)) {
        if (state.latest() >= command.sent()) {
          found.add(state);
        }
        if (isEvicting || state.earliest() <= command.ended()) {
          found.add(KeyState.MISSING);
        }
      }
      var longer = new ArrayList<Map<String, KeyState>>();
      for (Map<String, KeyState> data : combinations) {
        for (KeyState state : found) {
          longer.add(new HashMap<>(data));
          longer.getLast().put(key, state);
        }
      }
      combinations = longer;
    }
    return combinations;
  }

  private void update(ModelCommand command, List<Map<String, KeyState>> outcomes, String step) {
    var changed = new ArrayList<String>();
    for (String key : command.keys()) {
      var possible = new LinkedHashSet<KeyState>();
      outcomes.forEach(data -> possible.add(data.get(key)));
      if (!possible.equals(statesOf(key))) {
        changed.add(key);
      }
      states.put(key, possible);
    }
    if (!changed.isEmpty()) {
      history.add(new Step(changed, step));
    }
  }

  /// The last changes to the keys, and the last events since the first of those changes.
  private String historyOf(List<String> keys) {
    var lines = new ArrayList<String>();
    var events = new ArrayList<String>();
    int changes = 0;
    for (Step step : history.reversed()) {
      if (step.keys().isEmpty() && lines.size() + events.size() < STEPS_SHOWN) {
        events.add(step.text());
      } else if (!Collections.disjoint(step.keys(), keys) && changes++ < CHANGES_SHOWN) {
        lines.addAll(events);
        events.clear();
        lines.add(step.text());
      }
    }
    return lines.isEmpty() ? "no write to this key" : String.join("\n", lines.reversed());
  }
}
