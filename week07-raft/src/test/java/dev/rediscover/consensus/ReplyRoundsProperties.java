package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;

/// Drives the rounds as the server's event loop does, with outcomes in any order.
@Exercise(value = "8.6", points = 3)
@Step(1)
@SeeHint(2)
class ReplyRoundsProperties {
  enum Event {
    GET,
    SET,
    OLDEST_SUCCEEDS,
    NEWEST_SUCCEEDS
  }

  /// A held reply.
  ///
  /// @param waitsFor what `currentRound` returned
  /// @param needs the first round that starts after the command
  private record Reply(long waitsFor, long needs) {}

  @Property(tries = 300, seed = "86")
  void reply_isSentExactlyWhenItsRoundAndAllEarlierOnesHaveSucceeded(
      @ForAll @Size(max = 60) List<Event> events) {
    var leader = new Leader();
    events.forEach(leader::iterate);
    for (int round = 0; round <= events.size(); round++) {
      leader.iterate(Event.OLDEST_SUCCEEDS);
    }
    rule("once Raft has answered every request, no reply is held")
        .expect(0, "held replies")
        .got(leader.held.size());
  }

  private static final class Leader {
    private final ScriptedRaft raft = new ScriptedRaft();
    private final ReplyRounds rounds = new ReplyRounds(raft);
    private final List<Long> inFlight = new ArrayList<>();
    private final List<Reply> held = new ArrayList<>();
    private long started;
    private boolean hasWrites;

    void iterate(Event event) {
      boolean hasReplies = event == Event.GET || event == Event.SET;
      hasWrites |= event == Event.SET;
      if (!hasReplies && !inFlight.isEmpty()) {
        boolean isOldest = event == Event.OLDEST_SUCCEEDS;
        raft.report(isOldest ? inFlight.removeFirst() : inFlight.removeLast(), true);
      }
      long next = started + 1;
      if (rounds.isDue(hasReplies, hasWrites)) {
        rounds.start(hasWrites);
        hasWrites = false;
        inFlight.add(++started);
      }
      if (hasReplies) {
        held.add(new Reply(rounds.currentRound(), next));
      }
      release();
    }

    private void release() {
      long succeeded = inFlight.isEmpty() ? started : inFlight.getFirst() - 1;
      for (Reply reply : held) {
        rule("a reply is sent exactly when its round and all earlier ones have succeeded")
            .did("the reply needs round " + reply.needs())
            .did("the rounds up to " + succeeded + " have succeeded")
            .expect(reply.needs() <= succeeded ? "sent" : "held")
            .got(reply.waitsFor() <= rounds.releasedRound() ? "sent" : "held");
      }
      held.removeIf(reply -> reply.needs() <= succeeded);
    }
  }
}
