package dev.rediscover.command;

import dev.rediscover.bytes.Slice;
import java.util.List;
import java.util.Locale;

/// Sends commands through your command table and dispatcher, and prints each reply with what was
/// logged. It stops at the first method of exercise 2.9 that is not written yet.
public final class DispatchLab {
  private static final List<String> COMMANDS =
      List.of(
          "INCR n",
          "INCR",
          "INCRBY n x",
          "SET k grape EX 10",
          "SET k fig NX",
          "SET k fig EX ten",
          "GETRANGE k -3 -1",
          "MSETNX a 1 k 2",
          "EXPIRE k 5 GT",
          "EXPIRE k 60 GT");

  private DispatchLab() {}

  public static void main(String[] args) {
    var node = new TestNode();
    try {
      for (String name : List.of("GET", "mSeT", "GE")) {
        System.out.printf(
            Locale.ROOT, "%-18s %s%n", name, describe(node.table.find(Slice.of(name))));
      }
      for (String command : COMMANDS) {
        String reply = node.ask(command.split(" ", -1)).replace("\r\n", " ").strip();
        System.out.printf(Locale.ROOT, "%-18s %s%n", command, reply);
        node.logged().forEach(entry -> System.out.println("  logged: " + entry));
      }
    } catch (UnsupportedOperationException e) {
      System.out.println("The rest needs " + e.getMessage());
    }
  }

  private static String describe(CommandTable.Row row) {
    if (row == null) {
      return "no row";
    }
    Command command = row.command();
    return "row " + command.name() + ", accepts 2 arguments: " + command.accepts(2);
  }
}
