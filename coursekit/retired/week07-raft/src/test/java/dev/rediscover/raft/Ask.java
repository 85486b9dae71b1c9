package dev.rediscover.raft;

import dev.rediscover.simulator.Shown;
import java.util.Locale;

/// What the clients of the simulated group ask for.
sealed interface Ask {
  /// Run a command, or answer a question.
  ///
  /// @param client which client
  /// @param number which of its wishes
  /// @param since when it asked for that first
  /// @param isLast whether it asks for nothing after that
  record Wish(long client, long number, long since, boolean isLast, String text)
      implements Ask, Shown {
    @Override
    public String shown() {
      return String.format(Locale.ROOT, "client %d, seq %d: %s", client, number, text);
    }

    boolean isRead() {
      return text.startsWith("read");
    }
  }

  /// Take a node in, or out.
  record Change(int node) implements Ask, Shown {
    @Override
    public String shown() {
      return "add or remove node " + node;
    }
  }

  record HandOver(int to) implements Ask, Shown {
    @Override
    public String shown() {
      return "transfer leadership to node " + to;
    }
  }

  /// An answer: another node may know more.
  record Elsewhere(int leader) implements Shown {
    @Override
    public String shown() {
      return leader == Election.NOBODY ? "leader unknown" : "redirect to node " + leader;
    }
  }
}
