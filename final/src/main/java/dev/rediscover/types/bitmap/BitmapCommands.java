package dev.rediscover.types.bitmap;

import static dev.rediscover.command.CommandFlag.DENYOOM;
import static dev.rediscover.command.CommandFlag.FAST;
import static dev.rediscover.command.CommandFlag.READONLY;
import static dev.rediscover.command.CommandFlag.WRITE;
import static dev.rediscover.command.KeyFlag.ACCESS;
import static dev.rediscover.command.KeyFlag.OW;
import static dev.rediscover.command.KeyFlag.RO;
import static dev.rediscover.command.KeyFlag.RW;
import static dev.rediscover.command.KeyFlag.UPDATE;
import static dev.rediscover.command.KeySpec.ONE;
import static dev.rediscover.command.KeySpec.at;
import static dev.rediscover.command.KeySpec.range;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.BitString;
import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Handler;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.CostModel;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.ValueType;
import dev.rediscover.types.Arguments;
import java.util.function.UnaryOperator;

/// The commands that take a string for a row of bits (Redis' `bitops.c`). BITFIELD is in
/// [BitFieldCommand].
///
/// Thread: engine.
public final class BitmapCommands {
  private BitmapCommands() {}

  /// Adds the rows.
  ///
  /// @param growthLimit wraps the handlers that make a string longer
  public static void addTo(CommandTable table, UnaryOperator<Handler> growthLimit) {
    CommandRows rows = new CommandRows(table, CommandGroup.BITMAP);
    // formatter:off
    rows.add("BITCOUNT", -2, ONE.with(RO, ACCESS), BitmapCommands::bitCount, READONLY)
        .doc("2.6.0", "O(N)", "Counts the 1 bits in a string.")
        .syntax("key [range={start=integer end=integer [unit=(BYTE | BIT) @7.0.0]}]")
        .changed("7.0.0", "Accepts `BYTE` or `BIT` as the unit of the range.");
    rows.add("BITOP", -4, at(2).with(OW, UPDATE).and(range(3, -1, 1)).with(RO, ACCESS),
             BitmapCommands::bitOp, WRITE, DENYOOM)
        .doc("2.6.0", "O(N)", "Stores the bitwise AND, OR, XOR or NOT of strings.")
        .syntax("operation=(AND | OR | XOR | NOT) destkey=key key=key2 ...").emits("set")
        .costs(CostModel.BITOP);
    rows.add("BITPOS", -3, ONE.with(RO, ACCESS), BitmapCommands::bitPos, READONLY)
        .doc("2.8.7", "O(N)", "Returns the position of the first 0 or 1 bit.")
        .syntax("key bit=integer [range={start=integer [end-unit-block={end=integer"
            + " [unit=(BYTE | BIT) @7.0.0]}]}]")
        .changed("7.0.0", "Accepts `BYTE` or `BIT` as the unit of the range.");
    rows.add("GETBIT", 3, ONE.with(RO, ACCESS), BitmapCommands::getBit, READONLY, FAST)
        .doc("2.2.0", "O(1)", "Returns the bit at an offset.").syntax("key offset=integer");
    rows.add("SETBIT", 4, ONE.with(RW, ACCESS, UPDATE), BitmapCommands::setBit, WRITE, DENYOOM)
        .doc("2.2.0", "O(1)", "Sets the bit at an offset and returns its old value.")
        .syntax("key offset=integer value=integer").costs(CostModel.SETBIT).wrap(growthLimit);
    // formatter:on
    BitFieldCommand.addTo(rows, growthLimit);
  }

  private static void setBit(Call call, RespWriter reply) {
    long offset = BitRange.offset(call.word(2), 0);
    String error = "ERR bit is not an integer or out of range";
    long bit = Arguments.inRange(call, 3, 0, 1, error);
    Slice value = call.scratch();
    boolean exists = call.keyspace().get(call.word(1), value);
    int before = exists ? BitString.bit(value, offset) : 0;
    long place = offset >>> 3;
    boolean grows = !exists || place >= value.length();
    if (grows || before != bit) {
      byte old = grows ? 0 : value.at((int) place);
      byte[] changed = {old};
      BitString.write(changed, (int) (offset & 7), 1, bit);
      call.keyspace().setRange(call.word(1), place, Slice.of(changed));
      call.changed(1);
    }
    reply.integer(before);
  }

  private static void getBit(Call call, RespWriter reply) {
    long offset = BitRange.offset(call.word(2), 0);
    Slice value = call.scratch();
    reply.integer(call.string(call.word(1), value) ? BitString.bit(value, offset) : 0);
  }

  private static void bitCount(Call call, RespWriter reply) {
    BitRange range = call.count() == 2 ? BitRange.WHOLE : BitRange.ofBitCount(call, 2);
    Slice value = call.scratch();
    if (!call.string(call.word(1), value)) {
      reply.integer(0);
      return;
    }
    BitRange bits = range.within(value.length());
    reply.integer(BitString.count(value, bits.first(), bits.last()));
  }

  private static void bitPos(Call call, RespWriter reply) {
    int bit = (int) call.integer(2);
    if (call.integer(2) != 0 && call.integer(2) != 1) {
      throw new RespError("ERR The bit argument must be 1 or 0.");
    }
    BitRange range = call.count() == 3 ? BitRange.WHOLE : BitRange.ofBitPos(call, 3);
    Slice value = call.scratch();
    if (!call.string(call.word(1), value)) {
      reply.integer(bit == 1 ? -1 : 0);
      return;
    }
    boolean endless = call.count() <= 4;
    BitRange bits = range.within(value.length());
    if (bits.isEmpty()) {
      reply.integer(-1);
      return;
    }
    long found = BitString.find(value, bit, bits.first(), bits.last());
    // A string is followed by zeros, unless the client said where it ends.
    reply.integer(found < 0 && bit == 0 && endless ? 8L * value.length() : found);
  }

  private static void bitOp(Call call, RespWriter reply) {
    BitString.Operator operator = operator(call);
    if (operator == BitString.Operator.NOT && call.count() != 4) {
      throw new RespError("ERR BITOP NOT must be called with a single source key.");
    }
    Keyspace keyspace = call.keyspace();
    Slice target = call.word(2);
    Slice[] sources = new Slice[call.count() - 3];
    int length = 0;
    for (int i = 0; i < sources.length; i++) {
      sources[i] = new Slice();
      call.string(call.word(3 + i), sources[i]);
      length = Math.max(length, sources[i].length());
    }
    if (length > 0) {
      // The result is computed in the target's cell, so a string stays there if it is a source or
      // has the right length. That cell may move, and then the sources in it must follow.
      int old = keyspace.peek(target);
      boolean isString = old != Keyspace.NONE && keyspace.type(old) == ValueType.STRING;
      Slice kept = isString ? keyspace.string(old, new Slice()) : new Slice();
      boolean isKept = kept.length() == length;
      for (int i = 0; i < sources.length; i++) {
        isKept |= target.equals(call.word(3 + i));
      }
      int handle = keyspace.put(target, isKept ? kept : new Slice());
      Slice result = keyspace.writableString(handle, length, call.scratch());
      for (int i = 0; i < sources.length; i++) {
        sources[i] = target.equals(call.word(3 + i)) ? result : sources[i];
      }
      BitString.combine(operator, sources, result);
      call.changed(1);
    } else if (keyspace.delete(target)) {
      call.changed(1);
    }
    reply.integer(length);
  }

  private static BitString.Operator operator(Call call) {
    for (BitString.Operator operator : BitString.Operator.values()) {
      if (call.is(1, operator.name())) {
        return operator;
      }
    }
    throw RespError.syntax();
  }
}
