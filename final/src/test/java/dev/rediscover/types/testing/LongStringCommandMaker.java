package dev.rediscover.types.testing;

import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Random;

/// Commands that work on whole words or blocks, with inputs on both sides of their boundaries.
public final class LongStringCommandMaker extends CommandMaker {
  private static final int[] LENGTHS = {8, 64, 128, 4096, 8192, 12_288};

  private final Queue<String[]> next = new ArrayDeque<>();

  public LongStringCommandMaker(Random random) {
    super(random);
  }

  @Override
  public String[] next() {
    if (!next.isEmpty()) {
      return next.remove();
    }
    String key = name();
    return switch (random.nextInt(14)) {
      case 0, 1 -> line(pick("SET", "SET", "APPEND"), key, text(LENGTHS.length));
      case 2 -> changing(key, line("BITOP", pick("AND", "OR", "XOR"), key, name(), name(), name()));
      case 3 -> changing(key, line("BITOP", pick("NOT", "XOR"), key, name()));
      case 4 -> changing(key, line(pick("RENAME", "COPY"), name(), key));
      case 5 -> line("BITCOUNT", key, offset(), offset(), pick("BIT", "BYTE"));
      case 6 -> line("BITPOS", key, pick("0", "1"), offset(), offset(), pick("BIT", "BYTE"));
      case 7 -> {
        next.add(line("SET", "x", text(3)));
        next.add(line("LCS", "x", "y", pick("IDX", "LEN")));
        next.add(line("LCS", "y", "x"));
        yield line("SET", "y", text(3));
      }
      case 8 -> line("SET", "sum", real());
      default -> line("INCRBYFLOAT", "sum", real());
    };
  }

  private String[] changing(String key, String[] command) {
    next.add(line("GET", key));
    return command;
  }

  /// A large value has room for some of these keys in place of its own.
  private String name() {
    return pick("a", "b", "c".repeat(60), "d".repeat(400));
  }

  private String offset() {
    return "" + random.nextInt(-9000, 9000);
  }

  /// Runs of equal bytes, with a length near one of the first `lengths`.
  private String text(int lengths) {
    int length = LENGTHS[random.nextInt(lengths)] + random.nextInt(-8, 9);
    StringBuilder text = new StringBuilder();
    while (text.length() < length) {
      text.repeat(pick("\0", "\u00ff", "a", "Z"), 1 + random.nextInt(1 + length / 20));
    }
    return text.substring(0, length);
  }

  /// Numbers of any magnitude, often next to a power of two, so that sums carry, cancel and tie.
  private String real() {
    BigInteger power = BigInteger.TWO.pow(random.nextInt(58, 68));
    BigInteger nearPower = power.add(BigInteger.valueOf(random.nextInt(-3, 4)));
    String digits = new BigInteger(random.nextInt(1, 90), random).toString();
    int point = random.nextInt(digits.length() + 1);
    return pick("", "-")
        + switch (random.nextInt(6)) {
          case 0 -> nearPower + pick("", ".5", ".25");
          case 1 -> "0x" + nearPower.toString(16) + "p" + random.nextInt(-130, 4);
          case 2 -> digits + "e" + random.nextInt(-45, 10);
          default -> digits.substring(0, point) + "." + digits.substring(point);
        };
  }
}
