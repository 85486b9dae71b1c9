package dev.rediscover.drills.database;

import static dev.rediscover.drills.model.Comparison.burstLength;
import static dev.rediscover.drills.model.Comparison.call;
import static dev.rediscover.drills.model.Comparison.pick;
import static dev.rediscover.drills.model.Comparison.pickText;

import dev.rediscover.drills.model.Comparison;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// Compares a database with one map of its live fields, using only the calls up to a level.
final class DatabaseModel implements Comparison.Model {
  private static final long NO_TTL = -1;

  private record Name(String key, String field) {}

  private record Content(String value, long ttl) {}

  private final Comparison calls;
  private final int level;
  private final Database db;
  private final Map<Integer, Map<Name, Content>> backups = new LinkedHashMap<>();
  private Map<Name, Content> live = new HashMap<>();
  private long now = 1_700_000_000_000L;

  private DatabaseModel(Comparison calls, int level) {
    this.calls = calls;
    this.level = level;
    db = new Database(() -> now);
  }

  static void check(int level, String rule) {
    Comparison.check(rule, calls -> new DatabaseModel(calls, level));
  }

  @Override
  public void step(RandomGenerator random) {
    var name = new Name(pickText(random, "u1", ""), pickText(random, "f1", "f", ""));
    String value = pickText(random, "x", "x=", "");
    long millis = pick(random, List.of(-1L, 0L, 5L, 10L, 10L, 20L, 1L << 40));
    int kinds = List.of(8, 12, 22, 27).get(level - 1);
    switch (random.nextInt(kinds)) {
      case 0, 1, 2 -> set(name, value);
      case 3 -> delete(name);
      case 4, 5 -> get(name);
      case 6 -> burst(random, "set", call("", value), each -> set(each, value));
      case 7 -> burst(random, "delete", "", this::delete);
      case 8, 9 -> scan(name.key(), name.field());
      case 10, 11 -> find(name.field(), value);
      case 12, 13, 14 -> expire(name, millis);
      case 15 -> burst(random, "expire", " " + millis, each -> expire(each, millis));
      case 16, 17, 18 -> ttl(name);
      case 19, 20, 21 -> advance(pick(random, List.of(1, 5, 10)));
      case 22 -> backup();
      case 23 -> manyBackups(burstLength(random));
      default -> restore(random);
    }
  }

  /// Calls a method for many fields of one record, or for one field of many records.
  private void burst(RandomGenerator random, String method, String rest, Consumer<Name> each) {
    int length = burstLength(random);
    if (random.nextBoolean()) {
      calls.burst(
          length, method + " \"u1\" (\"f\" + i)" + rest, i -> each.accept(new Name("u1", "f" + i)));
    } else {
      calls.burst(
          length, method + " (\"u\" + i) \"f1\"" + rest, i -> each.accept(new Name("u" + i, "f1")));
    }
  }

  private void set(Name name, String value) {
    calls.did(call("set", name.key(), name.field(), value));
    db.set(name.key(), name.field(), value);
    live.put(name, new Content(value, NO_TTL));
  }

  private void get(Name name) {
    calls.expect(
        call("get", name.key(), name.field()),
        live.containsKey(name) ? live.get(name).value() : null,
        () -> db.get(name.key(), name.field()));
  }

  private void delete(Name name) {
    calls.expect(
        call("delete", name.key(), name.field()),
        live.remove(name) != null,
        () -> db.delete(name.key(), name.field()));
  }

  private void scan(String key, String prefix) {
    List<String> expected =
        live.keySet().stream()
            .filter(name -> name.key().equals(key) && name.field().startsWith(prefix))
            .sorted(Comparator.comparing(Name::field))
            .map(name -> name.field() + "=" + live.get(name).value())
            .toList();
    calls.expect(call("scan", key, prefix), expected, () -> db.scan(key, prefix));
  }

  private void find(String field, String value) {
    List<String> expected =
        live.keySet().stream()
            .filter(name -> name.field().equals(field) && live.get(name).value().equals(value))
            .map(Name::key)
            .sorted()
            .toList();
    calls.expect(call("find", field, value), expected, () -> db.find(field, value));
  }

  private void expire(Name name, long millis) {
    calls.expect(
        call("expire", name.key(), name.field(), millis),
        live.containsKey(name),
        () -> db.expire(name.key(), name.field(), millis));
    live.computeIfPresent(name, (_, old) -> millis > 0 ? new Content(old.value(), millis) : null);
  }

  private void ttl(Name name) {
    calls.expect(
        call("ttl", name.key(), name.field()),
        live.containsKey(name) ? live.get(name).ttl() : -2,
        () -> db.ttl(name.key(), name.field()));
  }

  private void advance(int millis) {
    calls.did("clock +" + millis + " ms");
    now += millis;
    live.values().removeIf(old -> old.ttl() != NO_TTL && old.ttl() <= millis);
    live.replaceAll(
        (_, old) -> old.ttl() == NO_TTL ? old : new Content(old.value(), old.ttl() - millis));
  }

  private void backup() {
    int id = db.backup();
    calls.expect(
        "backup returns " + id,
        "a new ID",
        () -> backups.containsKey(id) ? "the ID of an earlier backup" : "a new ID");
    backups.put(id, new HashMap<>(live));
  }

  /// Each backup may copy everything, so a large database gets none.
  private void manyBackups(int length) {
    if (live.size() < 10) {
      calls.burst(length, "backup", _ -> backup());
    }
  }

  /// Restores the oldest or the latest backup, or tries the ID after the latest.
  private void restore(RandomGenerator random) {
    var ids = new ArrayList<>(backups.keySet());
    int id =
        ids.isEmpty() ? 0 : pick(random, List.of(ids.getFirst(), ids.getLast(), ids.getLast() + 1));
    calls.expect("restore " + id, backups.containsKey(id), () -> db.restore(id));
    live = new HashMap<>(backups.getOrDefault(id, live));
  }
}
