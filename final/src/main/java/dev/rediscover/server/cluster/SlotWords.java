package dev.rediscover.server.cluster;

import dev.rediscover.command.Call;
import dev.rediscover.resp.RespError;
import dev.rediscover.sharding.SlotSet;
import dev.rediscover.sharding.Slots;
import dev.rediscover.types.Arguments;
import java.util.function.IntConsumer;

/// Reads the slots that the words of a CLUSTER command name.
public final class SlotWords {
  private SlotWords() {}

  static int slot(Call call, int word) {
    String error = "ERR Invalid or out of range slot";
    return (int) Arguments.inRange(call, word, 0, Slots.COUNT - 1, error);
  }

  /// The slots that stand there one by one, up to the last word.
  ///
  /// @param check refuses a slot. All words are read first; then the first slot that is wrong is named
  static SlotSet listed(Call call, int from, IntConsumer check) {
    int[] all = new int[call.count() - from];
    for (int i = 0; i < all.length; i++) {
      all[i] = slot(call, from + i);
    }
    SlotSet slots = new SlotSet();
    for (int slot : all) {
      check.accept(slot);
      addOnce(slots, slot);
    }
    return slots;
  }

  /// The slots of some ranges: pairs of words, the first and the last slot of each.
  ///
  /// @param end behind the last pair
  /// @param check refuses a slot, before the next pair is read
  public static SlotSet ranges(Call call, int from, int end, IntConsumer check) {
    SlotSet slots = new SlotSet();
    for (int word = from; word < end; word += 2) {
      int first = slot(call, word);
      int last = slot(call, word + 1);
      if (first > last) {
        throw new RespError(
            "ERR start slot number " + first + " is greater than end slot number " + last);
      }
      for (int slot = first; slot <= last; slot++) {
        check.accept(slot);
        addOnce(slots, slot);
      }
    }
    return slots;
  }

  private static void addOnce(SlotSet slots, int slot) {
    if (slots.has(slot)) {
      throw new RespError("ERR Slot " + slot + " specified multiple times");
    }
    slots.add(slot);
  }
}
