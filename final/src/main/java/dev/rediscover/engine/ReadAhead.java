package dev.rediscover.engine;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.CollectionValue;
import dev.rediscover.collection.PackedValues;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Databases;
import dev.rediscover.command.KeySpec;
import dev.rediscover.resp.Words;
import dev.rediscover.store.Dict;
import dev.rediscover.store.Keyspace;
import java.util.Arrays;

/// Touches what commands that came together will read, so that memory is on its way when they run:
/// first their keys, then, in large collections, the elements that they name.
///
/// It guesses that the keys and elements of all commands stand where those of the first one do.
/// Where the guess is wrong nothing is lost but the touch.
///
/// Thread: engine.
final class ReadAhead {
  /// A table with no more entries stays in the processor's cache.
  private static final int CACHED_MAX = 256;

  /// Later words of a command are not touched, because they would displace the earlier ones.
  private static final int WORDS_MAX = 256;

  private final Databases databases;
  private final CommandTable table;
  private final Slice[] words = new Slice[Dict.TOUCH_MAX];

  /// Written so that the touches are not left out, never read.
  private int touched;

  ReadAhead(Databases databases, CommandTable table) {
    this.databases = databases;
    this.table = table;
  }

  /// @param count how many commands of the batch, at most [Dict#TOUCH_MAX]
  /// @param database the number of the one that they look into
  void touch(Words[] batch, int count, int database) {
    Keyspace keyspace = databases.get(database);
    CommandTable.Row first = table.find(batch[0].word(0));
    if (first == null) {
      return;
    }
    if (keyspace.size() > CACHED_MAX) {
      touchKeys(first, batch, count, keyspace);
    }
    touchElements(first, batch, count, keyspace);
  }

  private void touchKeys(CommandTable.Row first, Words[] batch, int count, Keyspace keyspace) {
    KeySpec spec = first.command().keys();
    int step = spec.onlyKey() == 0 && spec.last() < 0 ? spec.step() : 0;
    // EVAL and FCALL name the script and the number of keys before the first key.
    boolean isScript = first.command().group() == CommandGroup.SCRIPTING;
    int from = isScript ? 3 : first.subcommands() != null ? 2 : step > 0 ? spec.first() : 1;
    int keys = 0;
    for (int i = 0; i < count; i++) {
      int end = step > 0 && hasRow(batch[i], first) ? WORDS_MAX : from + 1;
      for (int at = from; at < Math.min(end, batch[i].count()); at += Math.max(step, 1)) {
        if (keys == words.length) {
          touched += keyspace.touch(words, keys);
          keys = 0;
        }
        if (keys == 0 || !batch[i].word(at).equals(words[keys - 1])) {
          words[keys++] = batch[i].word(at);
        }
      }
    }
    touched += keyspace.touch(words, keys);
  }

  private boolean hasRow(Words command, CommandTable.Row row) {
    return table.find(command.word(0)) == row;
  }

  /// Drops the slices of past requests, which would keep a large request's buffer on the heap.
  void clear() {
    Arrays.fill(words, null);
  }

  /// Who pipelines sends commands of one kind, often for one collection: the first command tells
  /// whether it is worth a look.
  private void touchElements(CommandTable.Row first, Words[] batch, int count, Keyspace keyspace) {
    if (!looksIntoTable(first.command().group())) {
      return;
    }
    boolean scored = first.command().group() == CommandGroup.SORTED_SET;
    boolean reads = !first.command().isWrite();
    int next = 0;
    while (next < count && batch[next].count() > 2) {
      Slice key = batch[next].word(1);
      Dict table = table(keyspace, key);
      if (table == null) {
        return;
      }
      int elements = 0;
      do {
        // A read may name many elements. In a write, the score stands before the member.
        boolean hasMany = reads && hasRow(batch[next], first);
        int from = scored && !hasMany ? batch[next].count() - 1 : 2;
        int end = hasMany ? Math.min(batch[next].count(), WORDS_MAX) : from + 1;
        for (int at = from; at < end; at++) {
          if (elements == words.length) {
            touched += table.touch(words, elements);
            elements = 0;
          }
          words[elements++] = batch[next].word(at);
        }
        next++;
      } while (next < count && batch[next].count() > 2 && batch[next].word(1).equals(key));
      touched += table.touch(words, elements);
    }
  }

  private static boolean looksIntoTable(CommandGroup group) {
    return group == CommandGroup.HASH
        || group == CommandGroup.SET
        || group == CommandGroup.SORTED_SET;
  }

  /// The table of a collection that is large enough to have one, or null.
  private static Dict table(Keyspace keyspace, Slice key) {
    int handle = keyspace.record(key);
    return handle != Keyspace.NONE
            && PackedValues.objectUnlessPacked(keyspace, handle) instanceof CollectionValue value
        ? value.table()
        : null;
  }
}
