package dev.rediscover.types.testing;

import dev.rediscover.lessons.fixture.Wire;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/// Made-up commands of all types for a running server, in a few databases. Whether one does something does
/// not matter: what a key was by chance decides that.
public final class MadeUpWrites {
  /// What would wait for another client.
  private static final List<String> MAY_WAIT =
      List.of("BLPOP", "BRPOP", "BLMOVE", "BLMPOP", "BRPOPLPUSH", "BZPOPMIN", "BZPOPMAX", "BZMPOP");

  private static final String LARGE = "x".repeat(20_000);

  private final Random random;
  private final String lifeMillis;
  private final List<CommandMaker> makers;

  /// @param lifeMillis how long a key lives that is set with a deadline
  public MadeUpWrites(Random random, long lifeMillis) {
    this.random = random;
    this.lifeMillis = "" + lifeMillis;
    makers =
        List.of(
            new BitmapCommandMaker(random),
            new GeoCommandMaker(random),
            new GroupCommandMaker(random),
            new HashCommandMaker(random),
            new ListCommandMaker(random),
            new SetCommandMaker(random),
            new SortCommandMaker(random),
            new SortedSetCommandMaker(random),
            new StreamCommandMaker(random),
            new TransactionCommandMaker(random));
  }

  /// Sends so many, one after another, and ends a transaction that is open at the end.
  public void send(Wire wire, int count) {
    for (int i = 0; i < count; i++) {
      String[] command = makers.get(random.nextInt(makers.size())).next();
      if (!MAY_WAIT.contains(command[0].toUpperCase(Locale.ROOT))) {
        wire.ask(random.nextInt(10) == 0 ? other() : command);
      }
    }
    wire.ask("EXEC");
  }

  private String[] other() {
    String key = "k" + random.nextInt(4);
    return switch (random.nextInt(9)) {
      case 0 -> CommandMaker.line("SELECT", "" + random.nextInt(3));
      case 1 -> CommandMaker.line("PEXPIRE", key, "100000");
      case 2 -> CommandMaker.line("SPOP", key, "2");
      case 3 -> CommandMaker.line("INCRBYFLOAT", "float", "0.1");
      case 4 -> CommandMaker.line("SET", "s" + random.nextInt(100), "v", "PX", lifeMillis);
      case 5 -> CommandMaker.line("COPY", key, "c" + random.nextInt(100), "REPLACE");
      case 6 -> CommandMaker.line("SET", "large" + random.nextInt(10), LARGE);
      case 7 -> CommandMaker.line("SET", "mortal" + random.nextInt(10), LARGE, "EX", "1000");
      default -> CommandMaker.line("SET", "s" + random.nextInt(100), "v" + random.nextInt());
    };
  }
}
