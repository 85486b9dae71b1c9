package dev.rediscover.persistence;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Databases;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import dev.rediscover.simulator.SimulatedDisk;
import dev.rediscover.store.Keyspace;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/// All keys as the commands that make them.
@Exercise("3.2")
@SmallTests
@Step(3)
@SeeHint(4)
class CommandBaseTest {
  private static SimulatedDisk written() throws IOException {
    Databases databases = new Databases(Databases.COUNT, _ -> Keyspace.standalone());
    databases.get(0).put(Slice.of("a"), Slice.of("1"));
    databases.get(7).put(Slice.of("b"), Slice.of("2"));
    SimulatedDisk disk = new SimulatedDisk();
    try (DataFile file = new SimulatedDirectory(disk).create(LoggedNode.FILE)) {
      CommandBase.write(databases, file);
    }
    return disk;
  }

  @Test
  void write_everyDatabase_isRepeated() throws IOException {
    rule("replaying a base file restores the keys of every database")
        .did("a = 1 in database 0, b = 2 in database 7")
        .expect(List.of("SET a 1", "SET b 2"))
        .got(LoggedNode.replay(written()));
  }

  @Test
  void flip_anyByte_wrongDataIsNeverServed() throws IOException {
    byte[] base = written().bytes(LoggedNode.FILE);
    for (int i = 0; i < base.length; i++) {
      byte[] flipped = base.clone();
      flipped[i] ^= 1;
      List<String> found = replayOrNothing(LoggedNode.holding(flipped, flipped.length));

      rule("a corrupt base file is rejected, or replays a prefix of what was written")
          .did("a base file with two keys", "bit 0 of byte " + i + " is flipped")
          .expect(List.of("SET a 1", "SET b 2").subList(0, Math.min(2, found.size())))
          .got(found);
    }
  }

  private static List<String> replayOrNothing(SimulatedDisk disk) throws IOException {
    try {
      return LoggedNode.replay(disk);
    } catch (DamagedLogException e) {
      return List.of();
    }
  }
}
