package dev.rediscover.replication;

import dev.rediscover.lessons.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/// Ticks a state machine at short intervals, so that a test can bound the time of an effect
/// without prescribing it. Times are in milliseconds after t.
final class Ticks {
  static final long STEP_MILLIS = 50;

  /// How late a timer may fire.
  static final long LATE_MILLIS = 200;

  record Effect(long time, String text) {}

  private final LongFunction<List<String>> tick;
  private long now;

  /// @param tick runs one tick at a time after t, and returns its effects
  Ticks(LongFunction<List<String>> tick) {
    this.tick = tick;
  }

  /// The time of the last tick.
  long now() {
    return now;
  }

  /// Ticks up to this time, and returns all effects.
  List<Effect> until(long end) {
    var effects = new ArrayList<Effect>();
    while (now < end) {
      next(end).forEach(text -> effects.add(new Effect(now, text)));
    }
    return effects;
  }

  /// Ticks up to this time, but stops at the first tick that opens or closes a connection. Returns
  /// that tick's effects without its messages, which have their own tests.
  List<String> untilConnectOrClose(long end) {
    List<String> found = List.of();
    while (found.isEmpty() && now < end) {
      found = next(end).stream().filter(text -> !text.startsWith("send ")).toList();
    }
    return found;
  }

  private List<String> next(long end) {
    now = Math.min(end, now + STEP_MILLIS);
    return tick.apply(now);
  }

  /// The different effects, sorted.
  static List<String> kinds(List<Effect> effects) {
    return effects.stream().map(Effect::text).distinct().sorted().toList();
  }

  /// Checks that an effect has happened at least once in every period since t.
  void expectEvery(long period, String text, List<Effect> effects, Check check) {
    long last = 0;
    long longest = 0;
    for (Effect effect : effects) {
      if (effect.text().equals(text)) {
        longest = Math.max(longest, effect.time() - last);
        last = effect.time();
      }
    }
    long allowed = period + LATE_MILLIS;
    check
        .expectThat("gaps of at most " + allowed + " ms", Long.class, gap -> gap <= allowed)
        .got(Math.max(longest, now - last));
  }

  /// Checks that the heartbeats since t have come at most twice as often as their period asks.
  void expectNoFlood(long period, long count, Check check) {
    long allowed = 2 * now / period + 1;
    check
        .expectThat("at most " + allowed + " heartbeats", Long.class, n -> n <= allowed)
        .got(count);
  }
}
