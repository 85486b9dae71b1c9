package dev.rediscover.store;

import static dev.rediscover.lessons.Check.lookAt;
import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.lessons.Show.show;

import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.CheckFailed;
import dev.rediscover.lessons.FailureDrawing;
import dev.rediscover.lessons.StarterField;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Checks a table's invariants after each of its first writes. A broken chain is therefore reported
/// at the write that broke it, before a later lookup can loop in it.
final class CheckedSteps {
  /// Enough for several resizes. A check walks the whole table, so later writes go unchecked.
  private static final int STEPS_MAX = 70;

  private static final String START =
      "Dict.rehash: starting a resize saves buckets in oldBuckets, then allocates "
          + "the new array, and resets moved to 0";
  private static final String MIGRATE =
      "Dict.rehash: a migration reads each next before it relinks the entry with "
          + "the new array's mask, leaves NONE in the old bucket, advances moved, and "
          + "drops oldBuckets only after the last bucket";

  private static final Pattern PLAIN = Pattern.compile("[!-~]{1,40}");

  /// The steps of the table that this thread created last.
  private static final ThreadLocal<CheckedSteps> CURRENT = new ThreadLocal<>();

  private final Supplier<Dict> factory;

  /// Weak, because a test measures the heap by dropping its table.
  private final WeakReference<Dict> table;

  private final List<String> names = new ArrayList<>();
  private final List<Function<Dict, ?>> writes = new ArrayList<>();

  private CheckedSteps(Supplier<Dict> factory, Dict dict) {
    this.factory = factory;
    table = new WeakReference<>(dict);
  }

  /// Creates a table whose writes through [#write] are checked.
  static Dict newTable(Supplier<Dict> factory) {
    Dict dict = factory.get();
    FailureDrawing.clear();
    CURRENT.set(new CheckedSteps(factory, dict));
    return dict;
  }

  /// Calls `insert`, `remove` or `rehash`, and returns the result.
  static <T> T write(Dict dict, String method, String argument, Function<Dict, T> write) {
    Tables.draw(dict);
    CheckedSteps steps = CURRENT.get();
    return steps != null && steps.table.refersTo(dict)
        ? steps.checked(dict, method, argument, write)
        : write.apply(dict);
  }

  private <T> T checked(Dict dict, String method, String argument, Function<Dict, T> write) {
    names.add(method + " " + (PLAIN.matcher(argument).matches() ? argument : show(argument)));
    Check check = invariantsAfter(method);
    T result = write.apply(dict);
    try {
      check.holds(() -> dict.checkInvariants());
    } catch (CheckFailed broken) {
      explainTableOf(dict);
      checkRehashStep(dict);
      lookAt(dutyOf(method));
      throw broken;
    }
    writes.add(write);
    if (writes.size() == STEPS_MAX) {
      // A later crash must not be shown with these steps alone.
      rule(Tables.AGREE).did("more than " + STEPS_MAX + " writes");
      CURRENT.remove();
    }
    return result;
  }

  /// A write begins with a rehash step. To tell which of the two broke the table, a second table
  /// repeats the earlier writes and then takes only that step.
  private void checkRehashStep(Dict dict) {
    Dict twin = factory.get();
    for (Function<Dict, ?> write : writes) {
      var _ = write.apply(twin);
    }
    // The table of exercise 1.1 never resizes, and its rehash is not written yet.
    if (twin.isRehashing() || dict.isRehashing() || twin.bucketCount() != dict.bucketCount()) {
      String step = twin.isRehashing() ? "migrates a bucket" : "starts a resize";
      names.add(names.removeLast() + ", whose rehash step " + step);
      String duty = twin.isRehashing() ? MIGRATE : START;
      twin.rehash(1);
      try {
        invariantsAfter("rehash").holds(() -> twin.checkInvariants());
      } catch (CheckFailed broken) {
        Tables.draw(twin);
        lookAt(duty);
        throw broken;
      }
    }
  }

  private Check invariantsAfter(String method) {
    return rule("after Dict." + method + ", " + Tables.AGREE).did(names.toArray(String[]::new));
  }

  private static String dutyOf(String method) {
    return switch (method) {
      case "insert" ->
          "Dict.insert: the new entry's next takes the old head of the key's bucket, "
              + "and only then the bucket takes the new handle";
      case "remove" ->
          "Dict.remove: the bucket, or else the predecessor, takes the entry's next, "
              + "and only then the entry is freed, in both cases";
      default -> MIGRATE;
    };
  }

  /// A wrong `tableOf` makes a correct write or rehash step look broken.
  private static void explainTableOf(Dict dict) {
    if (StarterField.read(dict, "oldBuckets") instanceof int[] old
        && StarterField.read(dict, "moved") instanceof Integer moved) {
      for (int hash = -old.length; hash < 2 * old.length; hash++) {
        int bucket = Math.floorMod(hash, old.length);
        Object expected = bucket < moved ? StarterField.read(dict, "buckets") : old;
        if (!Objects.equals(expected, dict.bucketArrayHolding(hash))) {
          lookAt(
              "Dict.tableOf chose the wrong array for old bucket "
                  + bucket
                  + " with moved = "
                  + moved
                  + ": a key is in buckets only if its index in the old array is strictly below "
                  + "moved");
        }
      }
    }
  }
}
