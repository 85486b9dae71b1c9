package dev.rediscover.client;

import static dev.rediscover.lessons.Check.rule;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.resp.RespValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// A command that runs once, whoever leads.
@Exercise(value = "8.4", points = 3)
@SmallTests
@SeeHint(3)
class GroupClientTest {
  private static final RespValue OK = new RespValue.Simple("OK");
  private static final RespValue SILENCE = null;
  private static final long START = 5_000_000_000L;

  /// Nodes that say what the test wants, and a clock that advances only in pauses and attempts.
  private static final class Script implements World {
    private final Deque<RespValue[]> replies = new ArrayDeque<>();
    private final List<String> sent = new ArrayList<>();
    private final List<Long> sentAt = new ArrayList<>();
    private long now = START;
    private long attemptMillis = 1;

    @Override
    public long millis() {
      return now;
    }

    @Override
    public void sleep(long millis) {
      now += millis;
    }

    @Override
    public RespValue ask(NodeAddress node, Request request) {
      // The first two words are ONCE and who asks.
      sent.add(
          node.host()
              + ": "
              + request.words().stream()
                  .skip(2)
                  .map(Object::toString)
                  .collect(Collectors.joining(" ")));
      sentAt.add(now);
      now += attemptMillis;
      return replies.isEmpty() ? SILENCE : replies.removeFirst()[0];
    }
  }

  private final Script script = new Script();
  private final GroupClient client =
      new GroupClient(
          "me",
          script,
          new LeaderSearch(LeaderSearchTest.ABC, Backoff.DEFAULT, new SplittableRandom(7)),
          1_000);

  private GroupClientTest reply(RespValue reply) {
    script.replies.add(new RespValue[] {reply});
    return this;
  }

  @Test
  void command_keepsItsNumber_untilThereIsAnAnswer() {
    reply(SILENCE).reply(new RespValue.Failure("TRYAGAIN The leader has changed")).reply(OK);
    client.call("INCR", "hits");
    rule("every retry of a command carries the same sequence number")
        .did("INCR hits: a times out, b replies TRYAGAIN, c replies OK")
        .expect(List.of("a: 1 INCR hits", "b: 1 INCR hits", "c: 1 INCR hits"))
        .got(script.sent);
  }

  @Test
  void nextCommand_hasTheNextNumber() {
    reply(OK).reply(OK);
    client.call("INCR", "hits");
    client.call("INCR", "hits");
    rule("each command has a new sequence number")
        .did("INCR hits, and once more")
        .expect(List.of("a: 1 INCR hits", "a: 2 INCR hits"))
        .got(script.sent);
  }

  @Test
  @SeeHint(5)
  void redirect_isFollowed_andAnErrorIsAnAnswer() {
    var wrong = new RespValue.Failure("ERR value is not an integer or out of range");
    reply(new RespValue.Failure("MOVED 0 c:1")).reply(wrong);
    rule("the command's own error is returned to the caller, not retried")
        .did("INCR grape: a replies MOVED to c, c replies ERR")
        .expect(wrong)
        .got(client.call("INCR", "grape"));
    rule("the client follows a MOVED redirect")
        .expect(List.of("a: 1 INCR grape", "c: 1 INCR grape"))
        .got(script.sent);
  }

  @Test
  @SeeHint(4)
  void deadline_endsTheSearch() {
    rule("when the timeout passes without an answer, call throws LostReplyException")
        .did("no node replies for 1000 ms")
        .expectThrown(LostReplyException.class)
        .by(() -> client.call("INCR", "hits"));
    rule("no attempt starts after the deadline")
        .did("no node replies for 1000 ms; each attempt takes 1 ms")
        .expectThat("a last attempt no later than 1000 ms", Long.class, at -> at <= 1_000)
        .got(script.sentAt.stream().reduce(START, Math::max) - START);
    rule("the client sleeps for each step's pauseMillis before the attempt")
        .did("no node replies; each attempt takes 1 ms, so most of the time should be backoff")
        .expect(true)
        .got(
            script.now - START > 2L * script.sent.size(),
            String.format(
                Locale.ROOT, "%d attempts in %d ms", script.sent.size(), script.now - START));
  }

  @Test
  @SeeHint(5)
  void circle_isLeft() {
    for (int i = 0; i < 500; i++) {
      reply(new RespValue.Failure("MOVED 0 b:1")).reply(new RespValue.Failure("MOVED 0 a:1"));
    }
    rule("when the timeout passes without an answer, call throws LostReplyException")
        .did("a and b redirect to each other for 1000 ms")
        .expectThrown(LostReplyException.class)
        .by(() -> client.call("INCR", "hits"));
    rule("search.first() is called once per command, so that a redirect loop is broken")
        .did("a and b redirect to each other for 1000 ms; was c tried?")
        .expect(true)
        .got(script.sent.contains("c: 1 INCR hits"));
  }

  @LargeTest
  @Test
  void commandAfterATimeout_hasANewNumber() {
    rule("when the timeout passes without an answer, call throws LostReplyException")
        .did("no node replies for 1000 ms")
        .expectThrown(LostReplyException.class)
        .by(() -> client.call("INCR", "hits"));
    script.sent.clear();
    script.now += 60_000;
    reply(SILENCE).reply(OK);
    rule("every call has its own deadline, and leaves the client usable after a timeout")
        .did("a minute later: SET grape 414; one attempt times out, the next gets OK")
        .holds(() -> assertThat(client.call("SET", "grape", "414")).isEqualTo(OK));
    rule("a timed-out command may have been applied, so its sequence number is never reused")
        .did("INCR hits times out with sequence number 1", "SET grape 414, in two attempts")
        .expect(List.of("2 SET grape 414", "2 SET grape 414"))
        .got(script.sent.stream().map(sent -> sent.substring("a: ".length())).toList());
  }

  @Test
  @SeeHint(5)
  void hint_isUsedOnce_evenForAnUnknownNode() {
    reply(new RespValue.Failure("MOVED 0 d:1"))
        .reply(new RespValue.Failure("MOVED 0 b:1"))
        .reply(new RespValue.Failure("CLUSTERDOWN No leader is known"))
        .reply(OK);
    client.call("INCR", "hits");
    rule("each attempt goes where the previous reply points, or else to the next member")
        .did("members a b c", "a redirects to d, d redirects to b, b replies CLUSTERDOWN")
        .expect(List.of("a: 1 INCR hits", "d: 1 INCR hits", "b: 1 INCR hits", "c: 1 INCR hits"))
        .got(script.sent);
  }

  @Test
  @SeeHint(4)
  void slowRedirects_countTowardTheDeadline() {
    script.attemptMillis = 400;
    reply(new RespValue.Failure("MOVED 0 b:1"))
        .reply(new RespValue.Failure("MOVED 0 c:1"))
        .reply(new RespValue.Failure("MOVED 0 a:1"))
        .reply(OK);
    rule("the deadline is fixed when the call starts, and time spent on attempts counts too")
        .did("timeout 1000 ms", "three redirects take 400 ms each; a fourth attempt would get OK")
        .expectThrown(LostReplyException.class)
        .by(() -> client.call("INCR", "hits"));
  }

  @Test
  @SeeHint(4)
  void attemptAtTheDeadline_isMade_andItsAnswerCounts() {
    script.attemptMillis = 500;
    reply(new RespValue.Failure("MOVED 0 b:1"))
        .reply(new RespValue.Failure("MOVED 0 c:1"))
        .reply(OK);

    rule("an attempt may start exactly at the deadline, and its answer is returned")
        .did("timeout 1000 ms", "two redirects take 500 ms each", "the third attempt gets OK")
        .holds(() -> assertThat(client.call("INCR", "hits")).isEqualTo(OK));
  }

  @Test
  @SeeHint(4)
  void attempts_startAfterTheirPause_untilTheDeadline() {
    var backoff = new Backoff(1_000, 1_000_000);
    long first = backoff.pause(0, LeaderSearchTest.FIXED_JITTER);
    long second = backoff.pause(1, LeaderSearchTest.FIXED_JITTER);
    List<Long> starts = List.of(0L, first + 1, first + second + 2);
    for (long timeout : new long[] {starts.getLast(), starts.getLast() - 1}) {
      var search = new LeaderSearch(LeaderSearchTest.ABC, backoff, LeaderSearchTest.FIXED_JITTER);
      var timed = new GroupClient("me", script, search, timeout);
      for (int command = 1; command <= 2; command++) {
        long start = script.now;
        script.sentAt.clear();
        var check =
            rule("each attempt starts after its step's pause, and no later than the deadline")
                .did(
                    "command " + command + ", timeout " + timeout + " ms",
                    "every attempt fails after 1 ms",
                    "the steps' pauses are 0, " + first + " and " + second + " ms");
        check.expectThrown(LostReplyException.class).by(() -> timed.call("INCR", "hits"));
        check
            .expect(
                starts.stream().filter(at -> at <= timeout).toList(), "the attempts' start times")
            .got(script.sentAt.stream().map(at -> at - start).toList());
      }
    }
  }

  @Test
  @SeeHint(4)
  void onlyTheDeadline_limitsTheAttempts_atAnyClockValue() {
    for (long start : new long[] {-START, 0, START}) {
      for (int failures : new int[] {0, 120}) {
        long timeout = failures * 60_000L;
        var search =
            new LeaderSearch(LeaderSearchTest.ABC, Backoff.DEFAULT, new SplittableRandom(7));
        var timed = new GroupClient("me", script, search, timeout);
        script.now = start;
        for (int i = 0; i < failures; i++) {
          reply(SILENCE);
        }
        reply(OK);
        rule("every attempt that can start by the deadline is made")
            .did("the clock reads " + start + ", timeout " + timeout + " ms")
            .did(failures + " attempts fail after 1 ms each, and the next gets OK")
            .holds(() -> assertThat(timed.call("INCR", "hits")).isEqualTo(OK));
      }
    }
  }

  @Test
  void commandAfterAnError_hasANewNumber_andStartsAtTheSameNode() {
    reply(SILENCE).reply(new RespValue.Failure("WRONGTYPE not a string")).reply(OK);
    client.call("GET", "grape");
    client.call("PING");
    rule("a command's own error ends the call like any other answer")
        .did("GET grape: a times out, b replies WRONGTYPE", "PING")
        .expect(List.of("a: 1 GET grape", "b: 1 GET grape", "b: 2 PING"))
        .got(script.sent);
  }
}
