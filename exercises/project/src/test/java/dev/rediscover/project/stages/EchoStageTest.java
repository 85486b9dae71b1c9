package dev.rediscover.project.stages;

import static dev.rediscover.project.harness.Expected.PONG;
import static dev.rediscover.project.harness.Expected.bulk;
import static dev.rediscover.project.harness.Expected.error;
import static dev.rediscover.project.harness.Expected.matching;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.project.harness.BoundaryValues;
import dev.rediscover.project.harness.Expected;
import dev.rediscover.project.harness.Stage;
import dev.rediscover.project.harness.StageClient;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Stage p1.2. Commands with arguments, and error replies.
@Exercise("p1.2")
class EchoStageTest extends Stage {
  /// Any text may follow, also without a space, as in `arguments: ECHO`.
  static final Expected WRONG_ARITY =
      matching(
          "an error that starts with \"-ERR wrong number of arguments\"",
          reply -> reply.isError() && reply.text().startsWith("ERR wrong number of arguments"));

  @Test
  void echo_returnsItsArgumentAsABulkString() {
    StageClient client = sharedServer().connect().inline();
    rule("ECHO replies with its argument as a bulk string");
    for (int length : List.of(1, random.between(2, 9), random.between(10, 999))) {
      String text = random.letters(length);
      client.expect(bulk(text), "ECHO", text);
    }
    rule("the length of a bulk string counts bytes, and UTF-8 encodes é as two");
    client.expect(bulk("caf\303\251"), "ECHO", "caf\303\251");
    rule("only spaces separate words, and ECHO returns every other byte unchanged");
    BoundaryValues.WORDS.forEach(word -> client.expect(bulk(word), "ECHO", word));
  }

  @Test
  void commandNames_areCaseInsensitive() {
    StageClient client = sharedServer().connect().inline();
    rule("command names are case-insensitive, and arguments keep their case");
    String text = "Ab" + random.word();
    client.expect(PONG, "ping");
    client.expect(bulk(text), "eChO", text);
  }

  @Test
  void extraSpacesAndEmptyLines_areIgnored() {
    StageClient client = sharedServer().connect().inline();
    rule("one or more spaces separate words, a line may end in LF, and an empty line has no reply");
    String text = random.word();
    client.sendRaw("\r\nECHO   " + text + " \n");
    client.receive(bulk(text));
    client.sendRaw("\nECHO " + text + "\n");
    client.receive(bulk(text));
  }

  @Test
  void badCommands_getAnErrorAndKeepTheConnection() {
    StageClient client = sharedServer().connect().inline();
    rule("an unknown command is an error, and the connection stays open");
    client.expect(error("ERR unknown command"), random.word(), random.word());
    rule("a wrong number of arguments is an error, and the connection stays open");
    client.expect(WRONG_ARITY, "ECHO");
    client.expect(WRONG_ARITY, "ECHO", random.word(), random.word());
    client.expect(PONG, "PING");
  }
}
