package dev.rediscover.quiz;

import dev.rediscover.bytes.Slice;
import dev.rediscover.persistence.AppendLog;
import dev.rediscover.persistence.DiskWork;
import dev.rediscover.persistence.FsyncPolicy;
import dev.rediscover.persistence.LogEnd;
import dev.rediscover.persistence.LogFile;
import dev.rediscover.persistence.LogScan;
import dev.rediscover.persistence.MemoryFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The questions on durability and crash recovery.
@NullMarked
final class Week3 {
  static final List<Generator> GENERATORS =
      List.of(
          new Generator(
              "3.1",
              "every acknowledged write were durable",
              new Form.Numbers(2, List.of("kill -9", "power loss")),
              Week3::everysec),
          new Generator(
              "3.2",
              "recovery kept every complete command",
              new Form.Numbers(3, List.of()),
              Week3::recovery));

  private static void everysec(Draft draft) throws IOException {
    draft.say(
        """
        A new server runs with appendfsync everysec, and its first batch has an fsync. The engine \
        calls poll at every multiple of 100 ms, after any command of that moment. A poll starts an \
        fsync if the last one is at least 1000 ms old and a command has arrived since. Each batch \
        finishes at once. A client sends:\
        """);
    var log = new AppendLog(new LogFile("aof", new MemoryFile(""), 0, 0), FsyncPolicy.EVERYSEC);
    var valueUpTo = new TreeMap<Long, Integer>();
    int now = 0;
    for (int value : draft.distinct(7, 10, 99)) {
      draft.row("%4d ms   SET k %d", now, value);
      log.append(0, Slice.of(resp("SET k " + value)));
      valueUpTo.put(log.appended(), value);
      for (int next = now + 100 * draft.oneOf(List.of(1, 2, 3, 4, 6, 12)); now < next; now += 100) {
        long durable = log.durable();
        DiskWork work = log.step(now);
        if (work != null) {
          work.carryOut();
          log.done(now);
        }
        if (log.durable() > durable) {
          draft.step("%d ms: an fsync makes SET k %d durable.", now, value);
        }
      }
    }
    draft.say(
        """
        The server crashes at %d ms. Which is the latest value of k that is certain to survive if \
        the cause is kill -9, and which if it is a power loss?\
        """,
        now - 50);
    int written = valueUpTo.floorEntry(log.written()).getValue();
    int durable = valueUpTo.floorEntry(log.durable()).getValue();
    draft.step("At the crash, %d is written, and %d is durable.", written, durable);
    draft.append(written, written);
    draft.append(durable, valueUpTo.floorEntry(log.acknowledged()).getValue());
  }

  private static void recovery(Draft draft) throws IOException {
    var groups = new ArrayList<>(List.of("SELECT", "SET"));
    groups.addAll(draft.shuffled(List.of("SET", "MULTI SET SET EXEC", "MULTI SET EXEC")));
    draft.say("An AOF without checksum lines holds these commands, which end at these offsets:");
    var file = new StringBuilder();
    var ends = new TreeSet<Integer>();
    var cuts = new ArrayList<Integer>();
    String cutInExec = draft.oneOf(List.of("MULTI SET SET EXEC", "MULTI SET EXEC"));
    for (String group : groups) {
      String[] names = group.split(" ");
      int torn = group.equals(cutInExec) || names.length == 1 ? names.length - 1 : names.length - 2;
      for (int i = 0; i < names.length; i++) {
        String pair = " " + Draft.letter(draft.between(0, 6)) + " " + draft.between(1, 200);
        String command = names[i] + Map.of("SET", pair, "SELECT", " 0").getOrDefault(names[i], "");
        ends.add(file.append(resp(command)).length());
        draft.row("%3d   %s", file.length(), command);
        if (i == torn) {
          cuts.add(file.length() - draft.between(3, 9));
        }
      }
    }
    // Each sheet has a torn SET outside a transaction, one inside, and a torn EXEC.
    List<Integer> lengths = draft.shuffled(cuts.subList(2, 5));
    draft.say(
        """
        A crash leaves only the start of the file. How many bytes does recovery keep in each of \
        three cases, in which the file is %d, %d and %d bytes long?\
        """,
        lengths.toArray());
    draft.step("Recovery drops a torn command, and a transaction without a complete EXEC.");
    for (int length : lengths) {
      LogEnd end = LogScan.run("aof", new MemoryFile(file.substring(0, length)), 0);
      draft.step("%d bytes: the valid prefix ends at %d.", length, end.end());
      draft.append(length, end.end(), ends.headSet(length, true).last());
    }
  }

  private static String resp(String command) {
    String[] words = command.split(" ");
    Stream<String> bulks =
        Stream.of(words).map(word -> "$" + word.length() + "\r\n" + word + "\r\n");
    return "*" + words.length + "\r\n" + String.join("", bulks.toList());
  }
}
