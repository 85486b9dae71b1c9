package dev.rediscover.playground;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Replays the page's events about membership, so that a [Walk] can compare them with the nodes.
final class WalkLedger {
  private static final Pattern EVENT =
      Pattern.compile(
          "(?:The addition of )?(\\d+) (has joined|was removed|has left the group|was undone|is"
              + " unfinished).*");

  final List<String> events = new ArrayList<>();

  /// According to the events.
  final Set<Integer> members;

  /// The nodes that the events call removed or undone, and that have not been added again.
  final Set<Integer> gone = new HashSet<>();

  /// The nodes that the walk has asked to remove.
  final Set<Integer> doomed = new HashSet<>();

  /// Additions that were accepted, and of which no event has told the end.
  int openAdditions;

  /// Additions that may still end in "has joined".
  private final Set<Integer> unfinished = new HashSet<>();

  private final Set<LivePlayground.Event> seen = new HashSet<>();

  WalkLedger(Collection<Integer> members) {
    this.members = new TreeSet<>(members);
  }

  void read(List<LivePlayground.Event> log) {
    log.stream().filter(seen::add).forEach(event -> read(event.text()));
  }

  private void read(String text) {
    events.add(text);
    assertThat(text).doesNotContain("could not be completed or undone");
    Matcher event = EVENT.matcher(text);
    if (!event.matches()) {
      return;
    }
    int port = Integer.parseInt(event.group(1));
    switch (event.group(2)) {
      case "has joined" -> {
        assertThat(members.add(port)).as("%s, but it was a member", text).isTrue();
        gone.remove(port);
        boolean isLate = unfinished.remove(port) && openAdditions == 0;
        openAdditions -= isLate ? 0 : 1;
      }
      case "is unfinished" -> {
        gone.remove(port);
        unfinished.add(port);
        openAdditions--;
      }
      case "was undone" -> {
        assertThat(members).as(text).doesNotContain(port);
        gone.add(port);
        openAdditions--;
      }
      default -> {
        assertThat(doomed).as("%s, which nothing has asked for", text).contains(port);
        members.remove(port);
        unfinished.remove(port);
        if (event.group(2).equals("was removed")) {
          doomed.remove(port);
          gone.add(port);
        }
      }
    }
  }
}
