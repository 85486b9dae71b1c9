package dev.rediscover.drills.database;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.drills.cost.Footprint;
import dev.rediscover.drills.cost.Growth;
import dev.rediscover.drills.cost.Instrumented;
import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Records, scans, TTLs and backups, under a clock that the test moves.
@Exercise(value = "memory-database", points = 3)
@SmallTests
class DatabaseTest {
  private long now = 1_700_000_000_000L;
  private Database db;
  private Check check;

  @Test
  @Step(1)
  @SeeHint(1)
  void get_returnsTheLatestValueOfThatRecordAndField() {
    start("get returns the latest value of that record's field, or null");
    get("u1", "name", null);
    set("u1", "name", "Ada");
    set("u1", "city", "Oslo");
    set("u2", "name", "Bob");
    set("u1", "name", "Eve");
    get("u1", "name", "Eve");
    get("u1", "city", "Oslo");
    get("u2", "name", "Bob");
    get("u2", "city", null);
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void names_mayContainAnyCharacter() {
    start("keys, fields and values may be any string");
    for (String separator : List.of("", ":", ".", "/", "|", "=", "#", " ", "\0")) {
      set("a" + separator + "b", "c", "");
      get("a", "b" + separator + "c", null);
      get("a" + separator + "b", "c", "");
    }
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void delete_removesOnlyThatField() {
    start("delete removes one field and returns whether it existed");
    delete("u1", "name", false);
    set("u1", "name", "Ada");
    set("u1", "city", "Oslo");
    delete("u1", "name", true);
    delete("u1", "name", false);
    get("u1", "name", null);
    get("u1", "city", "Oslo");
  }

  @LargeTest
  @Test
  @Step(1)
  @SeeHint(1)
  void emptyRecords_takeNoMemory() {
    start("a record without fields takes no memory");
    long limit = Footprint.of(db) + 10_000;
    for (int i = 0; i < 5_000; i++) {
      db.set("deleted " + i, "f", "v");
      db.delete("deleted " + i, "f");
      db.get("missing " + i, "f");
    }
    check.did("5,000 times: create a record, delete its field, read a missing record");
    check.expectThat("at most " + limit + " bytes", Long.class, bytes -> bytes <= limit);
    check.measured(Footprint.of(db), "bytes");
  }

  @LargeTest
  @Test
  @Instrumented
  @Step(1)
  @SeeHint(1)
  void calls_onALargeRecord_takeLogarithmicTime() {
    Growth.LOGARITHMIC.check(
        "set, get and delete take O(log n) time",
        "set n fields; get, delete and set each",
        n -> {
          Database large = withFields(n);
          return i -> {
            large.get("wide", fieldName(i));
            large.delete("wide", fieldName(i));
            large.set("wide", fieldName(i), "v");
          };
        });
  }

  @LargeTest
  @Test
  @Step(1)
  @SeeHint(1)
  void randomFields_matchAModel() {
    DatabaseModel.check(1, "get and delete see the latest set of that field");
  }

  @Test
  @Step(2)
  @SeeHint(2)
  void scan_returnsTheMatchingFieldsSortedByName() {
    start("scan returns the fields that start with the prefix, sorted by name");
    scan("u1", "");
    for (String field : List.of("b", "a1", "ba", "a", "a\uffffz")) {
      set("u1", field, "v");
    }
    set("u2", "a2", "v");
    scan("u1", "a", "a=v", "a1=v", "a\uffffz=v");
    scan("u1", "c");
    delete("u1", "a1", true);
    scan("u1", "", "a=v", "a\uffffz=v", "b=v", "ba=v");
  }

  @Test
  @Step(2)
  @SeeHint(2)
  void find_returnsTheSortedKeysWithThatValue() {
    start("find returns the sorted keys of the records whose field now has that value");
    for (String key : List.of("zoe", "bob", "pat", "ada")) {
      set(key, "city", new String(new char[] {'R', 'i', 'o'}));
    }
    set("eve", "birthplace", "Rio");
    find("city", "Rio", "ada", "bob", "pat", "zoe");
    set("bob", "city", "Oslo");
    delete("pat", "city", true);
    find("city", "Rio", "ada", "zoe");
    find("city", "Ri");
  }

  @LargeTest
  @Test
  @Instrumented
  @Step(2)
  @SeeHint(2)
  void scan_doesNotVisitTheOtherFields() {
    Growth.LOGARITHMIC.check(
        "scan takes O(log n) time plus the time for its results",
        "set n fields, scan with n prefixes that each match one",
        n -> {
          Database large = withFields(n);
          return i -> large.scan("wide", fieldName(i));
        });
  }

  @LargeTest
  @Test
  @Step(2)
  @SeeHint(2)
  void randomQueries_matchAModel() {
    DatabaseModel.check(2, "scan and find return exactly the matching fields and keys, sorted");
  }

  @Test
  @Step(3)
  @SeeHint(3)
  void field_expiresExactlyAtItsDeadline() {
    start("a field has expired once its TTL has passed, and other fields stay");
    set("u1", "code", "1");
    set("u1", "name", "Ada");
    expire("u1", "code", 1L << 40, true);
    advance((1L << 40) - 1);
    get("u1", "code", "1");
    ttl("u1", "code", 1);
    advance(1);
    get("u1", "code", null);
    ttl("u1", "name", -1);
    expire("u1", "name", -1, true);
    get("u1", "name", null);
  }

  @Test
  @Step(3)
  @SeeHint(3)
  void expiredField_isAbsentForEveryMethod() {
    // Each method gets a new database, because a call may clean up after another one's mistake.
    for (Runnable call :
        List.<Runnable>of(
            () -> scan("u1", ""),
            () -> find("code", "1"),
            () -> delete("u1", "code", false),
            () -> expire("u1", "code", 100, false),
            () -> ttl("u1", "code", -2))) {
      start("an expired field is absent for every method");
      set("u1", "code", "1");
      expire("u1", "code", 10, true);
      advance(10);
      call.run();
      get("u1", "code", null);
    }
  }

  @Test
  @Step(3)
  @SeeHint(3)
  void ttl_isReplacedByExpire_andRemovedBySet() {
    start("expire replaces the TTL of an existing field, and set removes it");
    expire("u1", "code", 10, false);
    set("u1", "code", "1");
    ttl("u1", "code", -1);
    expire("u1", "code", 10, true);
    advance(5);
    expire("u1", "code", 100, true);
    advance(50);
    ttl("u1", "code", 50);
    set("u1", "code", "2");
    advance(1_000);
    get("u1", "code", "2");
  }

  @LargeTest
  @Test
  @Instrumented
  @Step(3)
  @SeeHint(3)
  void calls_asTimePasses_doNotVisitEachTtl() {
    Growth.LOGARITHMIC.check(
        "set, get, delete and scan still take O(log n) time when fields have TTLs",
        "give n fields a long TTL, then for each: clock +1 minute, get, scan, delete, set",
        n -> {
          var large = new Database(() -> now);
          for (int i = 0; i < n; i++) {
            large.set("wide", fieldName(i), "v");
            large.expire("wide", fieldName(i), 1L << 40);
          }
          return i -> {
            now += 60_000;
            large.get("wide", fieldName(i));
            large.scan("wide", fieldName(i));
            large.delete("wide", fieldName(i));
            large.set("wide", fieldName(i), "v");
          };
        });
  }

  @LargeTest
  @Test
  @Step(3)
  @SeeHint(3)
  void randomTtls_matchAModel() {
    DatabaseModel.check(3, "a field exists for every method until its latest TTL has passed");
  }

  @Test
  @Step(4)
  @SeeHint(4)
  void restore_replacesTheEntireState() {
    start("restore replaces the entire state, unless the ID is unknown");
    set("u1", "name", "Ada");
    int backup = backup();
    set("u1", "city", "Rio");
    set("u2", "city", "Rio");
    delete("u1", "name", true);
    for (int unknown : new int[] {backup + 1, backup - 1}) {
      check.did("restore an unknown ID").expect(false).got(db.restore(unknown));
    }
    find("city", "Rio", "u1", "u2");
    restore(backup);
    scan("u1", "", "name=Ada");
    find("city", "Rio");
    find("name", "Ada", "u1");
  }

  @Test
  @Step(4)
  @SeeHint(4)
  void restore_resumesTheRemainingTtls() {
    start("a restored field has the TTL that remained at the backup");
    for (String field : List.of("expired", "expiring", "permanent")) {
      set("u1", field, "v");
    }
    expire("u1", "expired", 30, true);
    expire("u1", "expiring", 100, true);
    advance(30);
    int backup = backup();
    for (int i = 0; i < 2; i++) {
      advance(5_000);
      restore(backup);
      ttl("u1", "expired", -2);
      ttl("u1", "expiring", 70);
      ttl("u1", "permanent", -1);
    }
    advance(70);
    scan("u1", "", "permanent=v");
  }

  @Test
  @Step(4)
  @SeeHint(4)
  void backups_areNotChangedByLaterCalls() {
    start("a backup can be restored any number of times, and later calls never change it");
    set("u1", "name", "Ada");
    int first = backup();
    set("u1", "name", "Bob");
    int second = backup();
    restore(first);
    expire("u1", "name", 10, true);
    set("u1", "city", "Rio");
    restore(second);
    scan("u1", "", "name=Bob");
    restore(first);
    scan("u1", "", "name=Ada");
    ttl("u1", "name", -1);
  }

  @LargeTest
  @Test
  @Step(4)
  @SeeHint(4)
  void randomBackups_matchAModel() {
    DatabaseModel.check(
        4, "each backup has its own ID, and restore brings back its fields and remaining TTLs");
  }

  private static String fieldName(int number) {
    return "f" + (100_000 + number);
  }

  private static Database withFields(int count) {
    var large = new Database(() -> 0);
    IntStream.range(0, count).forEach(i -> large.set("wide", fieldName(i), "v"));
    return large;
  }

  private void start(String rule) {
    check = rule(rule);
    db = new Database(() -> now);
  }

  private Check did(String... words) {
    return check.did(String.join(" ", words));
  }

  private void advance(long millis) {
    did("clock", "+" + millis, "ms");
    now += millis;
  }

  private void set(String key, String field, String value) {
    did("set", key, field, value);
    db.set(key, field, value);
  }

  private void get(String key, String field, String expected) {
    did("get", key, field).expect(expected).got(db.get(key, field));
  }

  private void delete(String key, String field, boolean expected) {
    did("delete", key, field).expect(expected).got(db.delete(key, field));
  }

  private void scan(String key, String prefix, String... expected) {
    did("scan", key, '"' + prefix + '"').expect(List.of(expected)).got(db.scan(key, prefix));
  }

  private void find(String field, String value, String... expected) {
    did("find", field, value).expect(List.of(expected)).got(db.find(field, value));
  }

  private void expire(String key, String field, long millis, boolean expected) {
    did("expire", key, field, millis + " ms").expect(expected).got(db.expire(key, field, millis));
  }

  private void ttl(String key, String field, long expected) {
    did("ttl", key, field).expect(expected).got(db.ttl(key, field));
  }

  private int backup() {
    int id = db.backup();
    did("backup returns " + id);
    return id;
  }

  private void restore(int id) {
    did("restore " + id).expect(true).got(db.restore(id));
  }
}
