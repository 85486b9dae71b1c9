package dev.rediscover.command;

import static dev.rediscover.lessons.Check.rule;

import com.sun.management.ThreadMXBean;
import dev.rediscover.bytes.SipHash;
import dev.rediscover.bytes.Slice;
import dev.rediscover.expiry.Deadlines;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.Step;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import dev.rediscover.store.ByteArena;
import dev.rediscover.store.Dict;
import dev.rediscover.store.Keyspace;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The commands that a server runs all day make no garbage.
@Exercise("2.9")
@Step(3)
class AllocationTest {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final int TIMES = 2_000;

  private final CommandTable table = new CommandTable();
  private final Session session = new TestSession();
  private final RespWriter reply = new RespWriter();
  private final Dispatcher dispatcher = dispatcher();

  private Dispatcher dispatcher() {
    StringCommands.addTo(table);
    KeyCommands.addTo(table);
    Databases databases = new Databases(1, _ -> keyspace());
    return new Dispatcher(
        table, databases, () -> 1, new Random(1), WriteLog.NONE, List.of((_, _) -> true));
  }

  private static Keyspace keyspace() {
    Keyspace keyspace = new Keyspace(new Dict(new ByteArena(), new SipHash(1, 2), 0));
    keyspace.plugIn(new Deadlines(() -> 1));
    return keyspace;
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET here", "GET nosuch", "SET here value", "EXISTS here", "DEL nosuch"})
  void execute_again_allocatesNothing(String line) {
    Words set = Words.of("SET", "here", "value");
    Words words = Words.of(line.split(" "));
    run(set);
    allocatesNothing(
        "GET, plain SET, EXISTS and DEL allocate nothing once warmed up", line, () -> run(words));
  }

  private void run(Words words) {
    dispatcher.execute(words, session, reply);
    reply.clear();
  }

  private static void allocatesNothing(String rule, String did, Runnable work) {
    long bytes = 0;
    for (int half = 0; half < 2; half++) {
      long before = THREADS.getCurrentThreadAllocatedBytes();
      for (int i = 0; i < TIMES; i++) {
        work.run();
      }
      bytes = THREADS.getCurrentThreadAllocatedBytes() - before;
    }
    rule(rule)
        .did(did + ", " + 2 * TIMES + " times; the second half counts")
        .expectThat(
            "less than 1 byte for each command: " + TIMES + " bytes",
            Long.class,
            sum -> sum < TIMES)
        .measured(bytes, "bytes for " + TIMES + " commands");
  }

  @Test
  @Step(1)
  void find_aCommandName_allocatesNothing() {
    Slice name = Slice.of("GET");
    allocatesNothing("find allocates nothing", "find GET", () -> table.find(name));
  }

  @Test
  @Step(2)
  void execute_aGivenCommand_allocatesNothing() {
    Words words = Words.of("GET", "nosuch");
    allocatesNothing(
        "the dispatcher allocates nothing, not even an iterator over the gates",
        "GET nosuch",
        () -> run(words));
  }
}
