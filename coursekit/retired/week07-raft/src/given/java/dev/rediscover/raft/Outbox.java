package dev.rediscover.raft;

import java.util.ArrayList;
import java.util.List;

/// Messages that wait until what they say is on the disk.
final class Outbox {
  private record Letter(int to, RaftMessage message) {}

  private final List<Letter> letters = new ArrayList<>();

  void add(int to, RaftMessage message) {
    letters.add(new Letter(to, message));
  }

  void sendTo(RaftEffects effects) {
    for (Letter letter : letters) {
      effects.send(letter.to(), letter.message());
    }
    letters.clear();
  }
}
