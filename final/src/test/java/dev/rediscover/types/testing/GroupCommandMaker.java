package dev.rediscover.types.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/// Commands on groups that share a stream. Two keys and few entries, so that the groups of several commands meet.
public final class GroupCommandMaker extends CommandMaker {
  private int last = 1;

  /// Whether entries are deleted and read counters set. Redis 7.0 then reports a wrong `lag` and
  /// `entries-read`, so these two fields are not compared; StreamLagTest covers them.
  private final boolean disturbsCounters;

  public GroupCommandMaker(Random random) {
    this(random, true);
  }

  public GroupCommandMaker(Random random, boolean disturbsCounters) {
    super(random);
    this.disturbsCounters = disturbsCounters;
  }

  @Override
  String key() {
    return random.nextInt(60) == 0 ? "string" : "k" + random.nextInt(2);
  }

  @Override
  public String[] next() {
    String[] command = any();
    while (!disturbsCounters
        && Stream.of(command).anyMatch(List.of("XDEL", "XTRIM", "ENTRIESREAD")::contains)) {
      command = any();
    }
    return command;
  }

  private String[] any() {
    return spoiled(
        switch (random.nextInt(30)) {
          case 0, 1, 2, 3, 4 -> line("XADD", key(), ++last + "-0", "f", "" + last);
          case 5 -> line("XDEL", key(), id(), id());
          case 6 -> line("XTRIM", key(), "MINID", id());
          case 7, 8 -> line("XGROUP", "CREATE", key(), group(), from(), "MKSTREAM");
          case 9 ->
              line(
                  "XGROUP",
                  "CREATE",
                  key(),
                  group(),
                  from(),
                  "ENTRIESREAD",
                  pick("-1", "2", "x", "-2"));
          case 10 -> line("XGROUP", "SETID", key(), group(), from());
          case 11 -> line("XGROUP", "SETID", key(), group(), from(), "ENTRIESREAD", number());
          case 12 -> line("XGROUP", "CREATECONSUMER", key(), group(), consumer());
          case 13 -> line("XGROUP", pick("DELCONSUMER", "DESTROY"), key(), group(), consumer());
          case 14 -> random.nextInt(6) == 0 ? line("XGROUP", "DESTROY", key(), group()) : read(">");
          case 15, 16, 17 -> read(">");
          case 18 -> read(random.nextBoolean() ? "0" : pick(id(), "$", "x"));
          case 19, 20 -> line("XACK", key(), group(), id(), id(), id());
          case 21 -> line("XPENDING", key(), group());
          case 22 ->
              line("XPENDING", key(), group(), pick("-", "(" + id()), pick("+", id()), number());
          case 23 ->
              line(
                  "XPENDING",
                  key(),
                  group(),
                  "IDLE",
                  pick("0", "9999999"),
                  "-",
                  "+",
                  "9",
                  consumer());
          case 24, 25 -> claim();
          case 26 -> autoClaim();
          case 27 -> line("XINFO", "GROUPS", key());
          case 28 ->
              random.nextBoolean()
                  ? line("XINFO", "CONSUMERS", key(), group())
                  : line("XINFO", "STREAM", key());
          default -> line("XINFO", "STREAM", key(), "FULL", "COUNT", pick("0", "2", "-1", "x"));
        });
  }

  private String group() {
    return random.nextInt(40) == 0 ? "a\r\nb" : "g" + random.nextInt(2);
  }

  private String consumer() {
    return "c" + random.nextInt(3);
  }

  /// One of the last entries.
  private String id() {
    int near = Math.max(0, last - random.nextInt(12));
    return random.nextInt(4) == 0 ? near + "-0" : "" + near;
  }

  private String from() {
    return pick("0", "$", id(), id(), "-");
  }

  private String[] read(String after) {
    List<String> words = new ArrayList<>(List.of("XREADGROUP", "GROUP", group(), consumer()));
    if (random.nextInt(3) == 0) {
      words.addAll(List.of("COUNT", pick("1", "2", "0", "-1")));
    }
    if (random.nextInt(5) == 0) {
      words.add("NOACK");
    }
    words.add("STREAMS");
    if (random.nextInt(6) == 0) {
      words.addAll(List.of("k0", "k1", ">", after));
    } else {
      words.addAll(List.of(key(), after));
    }
    return words.toArray(String[]::new);
  }

  private String[] claim() {
    List<String> words = new ArrayList<>(List.of("XCLAIM", key(), group(), consumer()));
    words.addAll(List.of(pick("0", "0", "0", "9999999"), id(), id()));
    switch (random.nextInt(9)) {
      case 0 -> words.addAll(List.of("IDLE", pick("1000", "x")));
      case 1 -> words.addAll(List.of("TIME", "1000000"));
      case 2 -> words.addAll(List.of("RETRYCOUNT", number()));
      case 3 -> words.addAll(List.of("LASTID", id()));
      case 4, 5 -> words.add("FORCE");
      case 6 -> words.addAll(List.of("FORCE", "JUSTID"));
      case 7 -> words.add("JUSTID");
      default -> {}
    }
    return words.toArray(String[]::new);
  }

  private String[] autoClaim() {
    String idle = pick("0", "0", "9999999");
    String from = pick("-", "0", id(), "(" + id());
    return random.nextBoolean()
        ? line("XAUTOCLAIM", key(), group(), consumer(), idle, from)
        : line("XAUTOCLAIM", key(), group(), consumer(), idle, from, "COUNT", number(), "JUSTID");
  }

  /// How long ago something was, and when, differs between two servers; so do the nodes of a tree that ours
  /// hasn't.
  @Override
  public String comparable(String[] command, String reply) {
    return switch (command[0]) {
      case "XPENDING" -> reply.replaceAll(":\\d+\r\n(:\\d+\r\n)", "idle $1");
      case "XINFO" ->
          (disturbsCounters ? reply.replaceAll("(lag|entries-read)\r\n.*", "$1") : reply)
              .replaceAll("(idle|inactive|radix-tree-nodes)\r\n:\\d+", "$1")
              // In an empty stream, Redis may keep a block of deleted entries.
              .replaceAll("(length\r\n:0\r\n\\$15\r\nradix-tree-keys)\r\n:\\d+", "$1")
              .replaceAll(":(1\\d{12}|1000000)\r\n", "time ");
      default -> reply;
    };
  }
}
