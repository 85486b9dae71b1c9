package dev.rediscover.types.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/// XDELEX and XACKDEL, among the commands that give them entries and pending entries to work on.
///
/// Redis 7.0 lacks the two commands, so they are not part of [GroupCommandMaker].
public final class StreamDeleteCommandMaker extends CommandMaker {
  private int last = 1;

  public StreamDeleteCommandMaker(Random random) {
    super(random);
  }

  @Override
  String key() {
    return random.nextInt(40) == 0 ? pick("string", "missing") : "queue";
  }

  @Override
  public String[] next() {
    return switch (random.nextInt(24)) {
      case 0, 1, 2, 3, 4 -> line("XADD", "queue", ++last + "-0", "f", "v");
      case 5 -> line("XGROUP", "CREATE", key(), group(), pick("0", "$"));
      case 6 ->
          random.nextInt(3) == 0
              ? line("XGROUP", "DESTROY", key(), group())
              : line("XGROUP", "SETID", key(), group(), id());
      case 7, 8, 9, 10 ->
          line("XREADGROUP", "GROUP", group(), pick("a", "b"), "STREAMS", key(), ">");
      case 11 -> line("XACK", key(), group(), id(), id());
      case 12 -> line("XDEL", key(), id());
      case 13, 14, 15 -> delete("XDELEX", key());
      case 16, 17, 18, 19, 20 -> delete("XACKDEL", key(), group());
      case 21, 22 -> line("XPENDING", key(), group());
      default -> line("XRANGE", key(), id(), "+");
    };
  }

  private String[] delete(String... start) {
    List<String> words = new ArrayList<>(List.of(start));
    int count = 1 + random.nextInt(4);
    words.addAll(List.of("IDS", random.nextInt(15) == 0 ? number() : "" + count));
    for (int i = 0; i < count; i++) {
      words.add(random.nextInt(60) == 0 ? pick("x", "-", "+", "1-*", "ACKED") : id());
    }
    for (int left = random.nextInt(25) == 0 ? 2 : Math.min(1, random.nextInt(5));
        left > 0;
        left--) {
      int at = random.nextBoolean() ? start.length : words.size();
      words.add(at, pick("KEEPREF", "delref", "ACKED", "ACKED"));
    }
    return spoiled(words.toArray(String[]::new));
  }

  private String group() {
    return "g" + random.nextInt(3);
  }

  /// One of the last entries, or the next one.
  private String id() {
    return Math.max(0, last + 1 - random.nextInt(12)) + pick("", "-0");
  }
}
