package dev.rediscover.raft;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.raft.Entry.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// A follower's log becomes the leader's, and nothing that may be committed is lost on the way.
@Exercise(value = "7.3", points = 4)
@SmallTests
class RaftLogTest {
  private final RaftLog log = new RaftLog(Members.first(3));

  /// Entries of these terms.
  private static List<Entry> entries(long... terms) {
    return LongStream.of(terms)
        .mapToObj(term -> new Entry(term, Kind.COMMAND, "t" + term))
        .toList();
  }

  private RaftLogTest with(long... terms) {
    entries(terms).forEach(log::append);
    return this;
  }

  private List<Long> terms() {
    var terms = new ArrayList<Long>();
    for (long index = log.first(); index <= log.last(); index++) {
      terms.add(log.term(index));
    }
    return terms;
  }

  @Test
  void place_matchesWithTheSameTermOnly() {
    with(1, 1, 2);
    rule("the consistency check passes only if the log has that term at that index")
        .did("terms 1 1 2", "does it have entry 3 of term 2? of term 1? entry 4 of term 2?")
        .expect(List.of(true, false, false))
        .got(
            List.of(
                log.matches(new Position(2, 3)),
                log.matches(new Position(1, 3)),
                log.matches(new Position(2, 4))));
    rule("prevLogIndex 0 always passes the consistency check")
        .did("does it match at the start?")
        .expect(true)
        .got(log.matches(Position.START));
  }

  @Test
  void newEntries_areAppended() {
    with(1, 1).log.merge(2, entries(2, 2));
    rule("entries beyond the end of the log are appended")
        .did("terms 1 1", "entries of term 2 arrive for indexes 3 and 4")
        .expect(List.of(1L, 1L, 2L, 2L))
        .got(terms());
  }

  @Test
  void entryThatDiffers_isCutOffWithAllAfterIt() {
    with(1, 1, 2, 2, 2).log.merge(2, entries(3));
    rule("a conflicting entry is deleted together with all that follow it")
        .did("terms 1 1 2 2 2", "an entry of term 3 arrives for index 3")
        .expect(List.of(1L, 1L, 3L))
        .got(terms());
    log.merge(2, entries(4));
    rule("a conflicting entry is replaced even if it is the last one")
        .did("terms 1 1 3", "an entry of term 4 arrives for index 3")
        .expect(List.of(1L, 1L, 4L))
        .got(terms());
  }

  @Test
  void lateMessage_takesNothingAway() {
    with(1, 1, 2, 2).log.merge(1, entries(1));
    rule("a stale AppendEntries without a conflict must not change the log")
        .did("terms 1 1 2 2", "entry 2, of term 1, arrives again")
        .expect(List.of(1L, 1L, 2L, 2L))
        .got(terms());
    log.merge(2, List.of());
    rule("an empty AppendEntries must not truncate the log")
        .did("terms 1 1 2 2", "AppendEntries with prevLogIndex 2 and no entries")
        .expect(List.of(1L, 1L, 2L, 2L))
        .got(terms());
  }

  @Test
  void retry_skipsAWholeTerm() {
    with(1, 1, 2, 2, 2);
    rule("a follower whose log is too short suggests the index after its last entry")
        .did("terms 1 1 2 2 2", "AppendEntries with prevLogIndex 9")
        .expect(6L)
        .got(log.retry(new Position(4, 9)));
    rule("on a conflict, the follower suggests the first index of its conflicting term")
        .did("terms 1 1 2 2 2", "AppendEntries with prevLogIndex 5 and prevLogTerm 4")
        .expect(3L)
        .got(log.retry(new Position(4, 5)));
    rule("the suggested index is never below first()")
        .did("terms 1 1 2 2 2", "AppendEntries with prevLogIndex 2 and prevLogTerm 4")
        .expect(1L)
        .got(log.retry(new Position(4, 2)));
  }

  @Test
  void message_thatIsPartlyKnown_givesTheRest() {
    with(1, 1, 2, 2).log.merge(1, entries(1, 3, 3, 3));
    rule("entries already present are skipped, and the rest of the message is still stored")
        .did("terms 1 1 2 2", "entries of the terms 1 3 3 3 arrive for indexes 2 to 5")
        .expect(List.of(1L, 1L, 3L, 3L, 3L))
        .got(terms());
  }

  @Test
  void follower_goesForwardByAnswers_andNeverBehindWhatMatches() {
    Followers followers = new Followers();
    followers.begin(9);
    followers.answered(1, false, 4);
    rule("a rejection lowers nextIndex to the follower's suggestion and leaves matchIndex alone")
        .did("the leader's log ends at 9", "node 1 rejects AppendEntries and suggests index 4")
        .expect("nextIndex 4, matchIndex 0")
        .got(place(followers));
    followers.answered(1, true, 6);
    rule("a success sets matchIndex to its index, and nextIndex to the one after it")
        .did("node 1 acknowledges index 6")
        .expect("nextIndex 7, matchIndex 6")
        .got(place(followers));
    followers.answered(1, true, 3);
    rule("a stale reply never lowers matchIndex or moves nextIndex to matchIndex or below")
        .did("node 1 acknowledges index 6", "a stale success for index 3 arrives")
        .expect("nextIndex 7, matchIndex 6")
        .got(place(followers));
    followers.answered(1, false, 2);
    rule("a stale reply never lowers matchIndex or moves nextIndex to matchIndex or below")
        .did("node 1 acknowledges index 6", "a stale rejection suggests index 2")
        .expect("nextIndex 7, matchIndex 6")
        .got(place(followers));
    rule("a duplicated reply does not change nextIndex")
        .did("the success for index 6 arrives again")
        .expect(false)
        .got(followers.answered(1, true, 6));
  }

  private static String place(Followers followers) {
    return String.format(
        Locale.ROOT, "nextIndex %d, matchIndex %d", followers.get(1).next, followers.get(1).match);
  }

  @Test
  void compactedLog_isHandledLikeAnyOther() {
    long end = OneNode.LARGE;
    String story = "a snapshot ends at index N = 2^31 + 5 with term 2, followed by terms 2 2";
    log.restore(new Snapshot(new Position(2, end), Members.first(3), ""), entries(2, 2));
    rule("indexes before the snapshot's last one always match; from there on, terms are compared")
        .did(story, "prevLogIndex and prevLogTerm: (N - 1, 1), (N, 2), (N, 1), (N + 2, 2)")
        .expect(List.of(true, true, false, true))
        .got(
            List.of(
                log.matches(new Position(1, end - 1)),
                log.matches(new Position(2, end)),
                log.matches(new Position(1, end)),
                log.matches(new Position(2, end + 2))));
    rule("the suggested index is never below first()")
        .did(story, "AppendEntries with prevLogIndex N + 2 and prevLogTerm 4")
        .expect(end + 1)
        .got(log.retry(new Position(4, end + 2)));
  }

  @Test
  void merge_skipsWhatTheSnapshotCovers() {
    long end = OneNode.LARGE;
    String story = "a snapshot ends at index N = 2^31 + 5 with term 2, followed by terms 2 2";
    log.restore(new Snapshot(new Position(2, end), Members.first(3), ""), entries(2, 2));
    log.merge(end - 2, entries(1, 2, 2, 3, 3));
    rule("merge skips the entries that the snapshot covers and stores the rest")
        .did(story, "entries of the terms 1 2 2 3 3 arrive for indexes N - 1 to N + 3")
        .expect(List.of(2L, 3L, 3L))
        .got(terms());
  }

  @Test
  void merge_keepsTheLogsBookkeeping() {
    with(1, 1).log.append(new Entry(2, Kind.MEMBERS, "0 1"));
    log.saved();
    log.merge(0, entries(1, 1, 3));
    rule("merge changes the log through cut and append, which mark what must be persisted")
        .did("terms 1 1 2, all saved", "entries of the terms 1 1 3 arrive", "changedFrom()")
        .expect(3L)
        .got(log.changedFrom());
    rule("truncating a configuration entry restores the previous configuration")
        .did("the deleted entry 3 had changed the members from 0 1 2 to 0 1")
        .expect("0 1 2")
        .got(log.members().text());
  }

  @Test
  void follower_indexesAreLongs() {
    Followers followers = new Followers();
    followers.begin(OneNode.LARGE + 9);
    followers.answered(1, true, OneNode.LARGE);
    rule("matchIndex and nextIndex are longs")
        .did("node 1 acknowledges index " + OneNode.LARGE)
        .expect(
            String.format(
                Locale.ROOT, "nextIndex %d, matchIndex %d", OneNode.LARGE + 1, OneNode.LARGE))
        .got(place(followers));
  }

  @Test
  void rejection_atALargeIndex() {
    Followers followers = new Followers();
    followers.begin(OneNode.LARGE + 9);
    followers.answered(1, false, OneNode.LARGE);
    rule("the index that a rejection suggests is a long")
        .did("node 1 rejects AppendEntries and suggests index " + OneNode.LARGE)
        .expect(String.format(Locale.ROOT, "nextIndex %d, matchIndex 0", OneNode.LARGE))
        .got(place(followers));
  }

  @Test
  void consistencyCheck_failsForAnOlderTermToo() {
    with(1, 1, 2, 2);
    rule("the consistency check fails if the log has an older term than prevLogTerm")
        .did("terms 1 1 2 2", "AppendEntries with prevLogIndex 4 and prevLogTerm 5")
        .expect(false)
        .got(log.matches(new Position(5, 4)));
    rule("the consistency check passes for a matching entry in the middle of the log")
        .did("terms 1 1 2 2", "AppendEntries with prevLogIndex 2 and prevLogTerm 1")
        .expect(true)
        .got(log.matches(new Position(1, 2)));
  }

  @Test
  void retry_comparesTermsAndLengthsBothWays() {
    with(1, 3, 3, 3);
    rule("the follower suggests the first index of its conflicting term, even if that is newer")
        .did("terms 1 3 3 3", "AppendEntries with prevLogIndex 3 and prevLogTerm 2")
        .expect(2L)
        .got(log.retry(new Position(2, 3)));
    rule("a follower whose log is too short suggests the index after its last entry")
        .did("terms 1 3 3 3", "AppendEntries with prevLogIndex 5 and prevLogTerm 3")
        .expect(5L)
        .got(log.retry(new Position(3, 5)));
  }

  @Test
  void conflictingEntry_isReplacedByOneOfAnOlderTerm() {
    with(1, 3, 3).log.merge(1, entries(2));
    rule("any different term at an index is a conflict, even if the follower's is the newer one")
        .did("terms 1 3 3", "the leader of term 4 sends its entry of term 2 for index 2")
        .expect(List.of(1L, 2L))
        .got(terms());
  }
}
