package dev.rediscover.sharding;

import java.util.Locale;

/// What clients are told while a slot moves: your own answers, in one table.
///
/// ```
/// ./course lab redirects-show
/// ```
public final class RedirectsShow {
  private static final String LINE = "%-22s %-14s %-14s %-14s %-14s%n";

  private RedirectsShow() {}

  public static void main(String[] args) {
    SlotOnItsWay slot = new SlotOnItsWay("bar", "{bar}2");
    System.out.printf(Locale.ROOT, LINE, "", "bar", "{bar}2", "both", "a new key");
    show("a owns the slot", slot);
    slot.begins();
    show("it begins to move", slot);
    slot.moves("bar");
    show("bar has moved", slot);
    slot.moves("{bar}2");
    show("both have moved", slot);
    slot.ends();
    show("b owns the slot", slot);
  }

  private static void show(String when, SlotOnItsWay slot) {
    System.out.printf(
        Locale.ROOT,
        LINE,
        when,
        slot.ask("a", "bar"),
        slot.ask("a", "{bar}2"),
        slot.ask("a", "bar", "{bar}2"),
        slot.ask("a", "{bar}new"));
  }
}
