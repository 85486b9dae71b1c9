package dev.rediscover.command;

import static dev.rediscover.lessons.Check.rule;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.expiry.ExpiryException;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import dev.rediscover.resp.Overflow;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

@Exercise(value = "2.9", points = 5)
@Step(2)
@SmallTests
class DispatcherTest {
  private final List<String> asked = new ArrayList<>();

  @Test
  void execute_knownCommand_writesTheReplyOfItsHandler() {
    TestNode node = new TestNode();

    node.expect("+PONG\r\n", "PING");
    node.expect("+OK\r\n", "mSEt", "k", "v");
    node.expect("$1\r\nv\r\n", "get", "k");
  }

  @Test
  void execute_unknownCommand_saysWhatItWas() {
    TestNode node = new TestNode();

    node.expect("-ERR unknown command 'FOO', with args beginning with: \r\n", "FOO");
    node.expect(
        "-ERR unknown command 'foo', with args beginning with: 'a' 'b' \r\n", "foo", "a", "b");
    node.expect("-ERR unknown command '', with args beginning with: '' \r\n", "", "");
  }

  @Test
  void execute_unknownCommandWithLongWords_showsThe128FirstBytes() {
    TestNode node = new TestNode();
    String long200 = "x".repeat(200);

    node.expect(
        "-ERR unknown command '"
            + "x".repeat(128)
            + "', with args beginning with: '"
            + "x".repeat(128)
            + "' \r\n",
        long200,
        long200,
        "never shown");
    node.expect(
        "-ERR unknown command 'n', with args beginning with: '"
            + "y".repeat(120)
            + "' 'zzzzz' \r\n",
        "n",
        "y".repeat(120),
        "zzzzzzzzz",
        "never shown");
  }

  @Test
  void execute_lineBreakInTheName_doesNotBreakTheReply() {
    new TestNode().expect("-ERR unknown command 'a  b', with args beginning with: \r\n", "a\r\nb");
  }

  @Test
  void execute_unknownSubcommand_saysWhereTheHelpIs() {
    TestNode node = new TestNode();

    node.expect("-ERR unknown subcommand 'nope'. Try OBJECT HELP.\r\n", "object", "nope", "k");
    node.expect("-ERR wrong number of arguments for 'object' command\r\n", "OBJECT");
    node.expect(
        "-ERR wrong number of arguments for 'object|encoding' command\r\n", "OBJECT", "ENCODING");
  }

  @Test
  void execute_wrongNumberOfWords_isRefusedBeforeAnyGate() {
    TestNode node = new TestNode(gate("first", true));

    node.expect("-ERR wrong number of arguments for 'get' command\r\n", "GET");
    node.expect("-ERR wrong number of arguments for 'get' command\r\n", "GET", "a", "b");
    node.expect("-ERR wrong number of arguments for 'set' command\r\n", "SET", "a");
    rule("the arity is checked before any other gate runs").expect(List.of()).got(asked);
  }

  private Gate gate(String name, boolean pass) {
    return (call, reply) -> {
      asked.add(name);
      if (!pass) {
        reply.simple("QUEUED");
      }
      return pass;
    };
  }

  @Test
  void execute_gates_areAskedInTheirOrderUntilOneAnswers() {
    TestNode node = new TestNode(gate("one", true), gate("two", false), gate("three", true));

    node.expect("+QUEUED\r\n", "SET", "k", "v");

    rule("gates run in order until one of them returns false")
        .expect(List.of("one", "two"))
        .got(asked);
    rule("the handler does not run after a gate returns false")
        .did("SET k v, answered by a gate", "DBSIZE of the keyspace")
        .expect(0)
        .got(node.databases.get(0).size());
    rule("the outcome is ANSWERED when a gate returns false")
        .expect(Outcome.ANSWERED)
        .got(node.run("GET", "k"));
  }

  @Test
  void execute_gateThatRefuses_isTheReplyAndNothingRan() {
    Gate readOnly =
        (call, reply) -> {
          reply.array(2);
          if (call.command().isWrite()) {
            throw new RespError("READONLY You can't write against a read only replica.");
          }
          reply.rollback(0);
          return true;
        };
    TestNode node = new TestNode(readOnly);

    node.expect("-READONLY You can't write against a read only replica.\r\n", "SET", "k", "v");
    node.expect("$-1\r\n", "GET", "k");
    rule("the outcome is REJECTED when a gate throws")
        .expect(Outcome.REJECTED)
        .got(node.run("SET", "k", "v"));
  }

  @Test
  void execute_errorInTheMiddleOfAReply_takesBackWhatWasWritten() {
    TestNode node = new TestNode();
    new Rows(node.table, CommandGroup.GENERIC)
        .add(
            "HALF",
            1,
            KeySpec.NONE,
            (_, reply) -> {
              reply.array(3);
              reply.bulk("one");
              throw RespError.syntax();
            });
    RespWriter reply = new RespWriter();
    reply.simple("EARLIER");

    Outcome outcome = node.run(reply, "HALF");

    rule("an error rolls back the command's partial reply, but not earlier replies")
        .did(
            "a reply to an earlier command waits in the same buffer",
            "HALF writes *3 and one element, then fails")
        .expect("+EARLIER\r\n-ERR syntax error\r\n")
        .got(TestNode.text(reply));
    rule("the outcome is FAILED when the handler throws").expect(Outcome.FAILED).got(outcome);
  }

  @Test
  void execute_errorAfterOverflowAndANestedCommand_rollsBackToItsOwnMark() {
    TestNode node = new TestNode();
    new Rows(node.table, CommandGroup.GENERIC)
        .add(
            "OUTER",
            1,
            KeySpec.NONE,
            (call, reply) -> {
              reply.array(2);
              node.dispatcher.apply(TestNode.words("PING"), call.session(), reply);
              throw RespError.syntax();
            });
    var reply = new RespWriter(256, new Discarded());
    reply.bulk("x".repeat(1000));
    long before = reply.mark();

    node.run(reply, "OUTER");

    rule("each command keeps its own mark(), which unlike size() counts the full buffers too")
        .did("an earlier reply has filled a buffer", "OUTER runs PING, as EXEC would, then fails")
        .expect(before + "-ERR syntax error\r\n".length(), "bytes of replies")
        .got(reply.mark());
  }

  private static final class Discarded implements Overflow {
    @Override
    public void take(byte[] bytes, int from, int to) {}

    @Override
    public void truncate(long length) {}
  }

  @Test
  void execute_storeRefuses_itsTextIsTheReply() {
    TestNode node = new TestNode();
    node.ask("MSET", "k", "abc");
    node.ask("LPUSH", "list", "x");

    node.expect("-ERR value is not an integer or out of range\r\n", "INCR", "k");
    node.expect(
        "-WRONGTYPE Operation against a key holding the wrong kind of value\r\n", "GET", "list");
    node.expect("-ERR invalid expire time in 'setex' command\r\n", "SETEX", "k", "0", "v");
    rule("the outcome is FAILED when the store throws a StoreException")
        .expect(Outcome.FAILED)
        .got(node.run("INCR", "k"));
  }

  @Test
  void execute_bug_isNotHidden() {
    TestNode node = new TestNode();
    new Rows(node.table, CommandGroup.GENERIC)
        .add(
            "BUG",
            1,
            KeySpec.NONE,
            (_, _) -> {
              throw new IllegalStateException("our own mistake");
            });

    assertThatThrownBy(
            () -> node.ask("BUG"),
            "an unexpected exception propagates and is not turned into an error reply")
        .isInstanceOf(IllegalStateException.class);
    node.expect("+PONG\r\n", "PING");
  }

  @Test
  void execute_outcome_tellsTheKinds() {
    TestNode node = new TestNode();

    rule("the outcome is DONE when the handler returns").expect(Outcome.DONE).got(node.run("PING"));
    rule("the outcome of an unknown command is REJECTED")
        .expect(Outcome.REJECTED)
        .got(node.run("FOO"));
    rule("the outcome of a wrong argument count is REJECTED")
        .expect(Outcome.REJECTED)
        .got(node.run("GET"));
    node.run("GET");
    rule("the error message is recorded with call.failed")
        .expect("ERR wrong number of arguments for 'get' command")
        .got(node.dispatcher.call().error());
    node.run("PING");
    rule("the next command starts with no recorded error")
        .expect(null)
        .got(node.dispatcher.call().error());
  }

  @Test
  void execute_insideAHandler_hasACallOfItsOwn() {
    TestNode node = new TestNode();
    new Rows(node.table, CommandGroup.GENERIC)
        .add(
            "TWICE",
            2,
            KeySpec.NONE,
            (call, reply) -> {
              reply.array(2);
              node.dispatcher.apply(TestNode.words("MSET", "inner", "x"), call.session(), reply);
              reply.bulk(call.word(1));
            });

    node.expect("*2\r\n+OK\r\n$5\r\nouter\r\n", "TWICE", "outer");
  }

  @Test
  void execute_aWrite_isLoggedOnceAfterItsHandler() {
    TestNode node = new TestNode();
    node.ask("INCR", "n");

    rule("logUnlessTold logs a command after its handler has run")
        .did("INCR n")
        .expect(List.of("0: INCR n"))
        .got(node.logged());
  }

  @Test
  void execute_withOtherGates_runsOnlyThose() {
    TestNode node = new TestNode(gate("default", true));
    node.dispatcher.execute(
        TestNode.words("PING"), node.session, new RespWriter(), List.of(gate("other", true)));

    rule("run uses the gates in its parameter asked")
        .did("a dispatcher with the gate 'default'", "PING through the gate 'other'")
        .expect(List.of("other"))
        .got(asked);
  }

  @Test
  void execute_everyKindOfClientError_isHandledAlike() {
    for (RuntimeException error :
        List.of(RespError.syntax(), StoreException.wrongType(), ExpiryException.gtWithLt())) {
      Gate failing =
          (call, reply) -> {
            call.changed(1);
            reply.array(2);
            throw error;
          };
      for (boolean inGate : List.of(true, false)) {
        TestNode node = inGate ? new TestNode(failing) : new TestNode();
        new Rows(node.table, CommandGroup.GENERIC)
            .add("FAIL", 1, KeySpec.NONE, failing::pass, CommandFlag.WRITE);
        var reply = new RespWriter();
        reply.ok();
        var check =
            rule(
                "a client error replaces the partial reply, is passed to call.failed and is not logged");
        check.did(
            "+OK is pending",
            (inGate ? "a gate" : "the handler")
                + " writes *2 and throws "
                + error.getClass().getSimpleName());
        check.expect(inGate ? Outcome.REJECTED : Outcome.FAILED).got(node.run(reply, "FAIL"));
        check.expect("+OK\r\n-" + error.getMessage() + "\r\n").got(TestNode.text(reply));
        check.expect(error.getMessage(), "the call's error").got(node.dispatcher.call().error());
        check.expect(List.of(), "the log").got(node.logged());
      }
    }
  }
}
