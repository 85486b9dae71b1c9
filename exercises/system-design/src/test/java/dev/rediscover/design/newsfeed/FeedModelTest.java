package dev.rediscover.design.newsfeed;

import static dev.rediscover.design.support.Overlap.atEveryPoint;
import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.design.support.LabServer;
import dev.rediscover.design.support.Overlap;
import dev.rediscover.design.support.ServerMeter;
import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.Exercise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Compares feeds with a record of all posts, at the contract's limits and during races.
@Exercise("news-feed")
class FeedModelTest {
  private static final String HIGHEST = "a feed has the highest post IDs of the followed accounts";
  private static final int POPULAR = 1001;
  private static final long LONG_ID = 1_000_000_000_000_000_000L;

  private final LabServer server = new LabServer();
  private final FollowGraph graph = new FollowGraph();
  private final NewsFeed writer = new NewsFeed(server.connect(), graph);
  private final NewsFeed reader = new NewsFeed(server.connect(), graph);
  private final NavigableMap<Long, String> posts = new TreeMap<>();

  @AfterEach
  void stopServer() {
    server.close();
  }

  @Test
  void publish_reachesEveryFollower() {
    for (int followers : List.of(0, 101, 999, 1000)) {
      graph.resize("author" + followers, followers);
      publishNext("author" + followers);
    }
    for (int fan = 0; fan < 1000; fan++) {
      compare(rule(HIGHEST).did("accounts with 0, 101, 999 and 1,000 fans post"), "fan" + fan, 3);
    }
  }

  @Test
  void read_ordersIdsOfEverySize() {
    requireCheapPopularPosts();
    graph.resize("bob", 1);
    var random = new Random(1);
    var check = rule(HIGHEST).did("fan0 follows bob and the popular star, who has posted 1");
    publish("bob", 0);
    check.did("bob posts 0");
    for (long top : List.of(120L, 999_999L, LONG_ID + 119, 2 * LONG_ID + 60, Long.MAX_VALUE)) {
      for (int i = 0; i < 30; i++) {
        long post = i == 0 ? top : top - random.nextInt(120);
        String author = post % 2 == 0 ? "bob" : "star";
        publish(author, post);
        compare(check.did(author + " posts " + post), "fan0", 1 + random.nextInt(100));
        compare(check, "fan0", 1);
      }
    }
  }

  @Test
  void read_keepsManyOncePopularAccountsWithSimilarNamesApart() {
    requireCheapPopularPosts();
    var names = new ArrayList<>(List.of("a", "A", "a b", "a,b", "a|b", "é", "Aa", "BB", "a*"));
    for (String word : List.of("feed", "posts", "popular", "stars", "authors", "pulled", "1")) {
      names.addAll(List.of(word, "a:" + word, word + ":a"));
    }
    IntStream.range(0, 25).forEach(i -> names.add("a" + i));
    IntStream.range(0, 1100).forEach(i -> graph.follow("ann", "0-silent" + i));
    for (int i = 0; i < names.size(); i++) {
      String author = names.get(i);
      graph.follow("ann", author);
      graph.follow(names.get((i + 1) % names.size()), author);
      publishNext(author);
      graph.resize(author, POPULAR);
      publishNext(author);
      graph.resize(author, 2);
    }
    var check = rule(HIGHEST).did("55 accounts each post, become popular, post and shrink again");
    check.did("each follows the one before it", "ann follows them all, and 1,100 silent accounts");
    compare(check, "ann", 100);
    compare(check, "ann", 3);
    names.forEach(user -> compare(check, user, 3));
  }

  @Test
  void costs_holdForEmptyAndLongHistories() {
    graph.resize("star", POPULAR);
    IntStream.range(0, 199).forEach(i -> graph.resize("friend" + i, 1));
    readCheaply("no account has posted");
    requireCheapPopularPosts();
    readCheaply("only the popular one has posted");
    graph.resize("star", 1);
    IntStream.range(0, 250).forEach(i -> publish("star", LONG_ID + i));
    graph.resize("star", POPULAR);
    var meter = new ServerMeter(server);
    long writes = 0;
    for (int i = 0; i < 1010; i++) {
      writes = publishCheaply(meter, writes);
    }
    server.clock().advance(Duration.ofDays(400));
    readCheaply("the popular one has 1,260 posts with 19-digit IDs, all 400 days old");
    compare(rule(HIGHEST).did("star has posted 1,260 consecutive 19-digit IDs"), "fan0", 100);
  }

  @Test
  void busyAccounts_displaceNoPostOfAQuietOne() {
    requireCheapPopularPosts();
    graph.follow("ann", "star");
    IntStream.range(0, 99).forEach(_ -> publishNext("star"));
    IntStream.range(0, 10).forEach(i -> graph.resize("busy" + i, POPULAR));
    IntStream.range(0, 10_100).forEach(i -> publishNext("busy" + i % 10));
    var check = rule("a post stays in the feed, however much the accounts outside it post");
    check.did("ann follows only the popular star, who posts 100 times");
    compare(check.did("10 other popular accounts post 10,100 times in all"), "ann", 100);
  }

  @Test
  void thresholdCrossing_duringACall_hidesNoPost() {
    requireCheapPopularPosts();
    for (int before : List.of(1, POPULAR)) {
      for (int during : List.of(1, POPULAR)) {
        atEveryPoint(point -> cross(point, before, during, false) && point < Overlap.MAX_STEPS);
        atEveryPoint(point -> cross(point, before, during, true));
      }
    }
  }

  private boolean cross(int point, int before, int during, boolean isRead) {
    String author = "author" + posts.size();
    String user = "user" + posts.size();
    int after = POPULAR + 1 - during;
    graph.follow(user, author);
    graph.resize(author, before);
    long old = publishNext(author);
    graph.resize(author, during);
    var check = rule("posts stay visible when their author crosses the threshold during a call");
    check.did("an account with " + before + " followers posts " + old, "it now has " + during);
    check.did((isRead ? "a read" : "its next publish") + " pauses after " + point + " commands");
    check.did("a follower reads", "the account has " + after + " followers, and posts again");
    List<List<Long>> pages = Collections.synchronizedList(new ArrayList<>());
    Runnable slow = isRead ? () -> pages.add(writer.read(user, 10)) : () -> publishNext(author);
    Runnable rival =
        () -> {
          pages.add(reader.read(user, 10));
          graph.resize(author, after);
          reader.publish(author, old + 2);
        };
    boolean overlapped = Overlap.at(point, slow, rival);
    posts.put(old + 2, author);
    for (List<Long> page : pages) {
      check.expect(1, "post " + old + " once in " + page).got(Collections.frequency(page, old));
    }
    compare(check.did("the paused call finishes"), user, 10);
    graph.resize(author, 1);
    compare(check.did("the account has 1 follower"), user, 10);
    return overlapped;
  }

  @Test
  void overlappingPublishes_keepAFullPage() {
    requireCheapPopularPosts();
    for (int followers : List.of(1, POPULAR)) {
      String author = "author" + followers;
      graph.resize(author, followers);
      IntStream.range(0, 100).forEach(_ -> publishNext(author));
      atEveryPoint(point -> {
        long post = posts.lastKey() + 2;
        Runnable rival =
            () -> {
              server.clock().advance(Duration.ofDays(1));
              reader.publish(author, post);
            };
        boolean overlapped = Overlap.at(point, () -> publishNext(author), rival);
        posts.put(post, author);
        var check = rule(HIGHEST).did("an account with " + followers + " fans fills a page");
        check.did("its next publish pauses for a day after " + point + " commands");
        compare(check.did("another worker publishes " + post, "the first resumes"), "fan0", 100);
        return overlapped;
      });
    }
  }

  /// A full fan-out would make a scenario with many popular posts slow, so it fails here instead.
  private void requireCheapPopularPosts() {
    graph.resize("star", POPULAR);
    publishCheaply(new ServerMeter(server), 0);
  }

  /// Returns the meter's new count of writes.
  private long publishCheaply(ServerMeter meter, long writesBefore) {
    publishNext("star");
    long writes = meter.writes();
    rule("each post by a popular account costs at most 10 writes")
        .did("an account with 1,001 followers publishes its post number " + posts.size())
        .expectThat("at most 10 writes", Long.class, count -> count <= 10)
        .got(writes - writesBefore);
    return writes;
  }

  private void readCheaply(String history) {
    var meter = new ServerMeter(server);
    reader.read("fan0", 3);
    var check = rule("a read looks up at most 20 keys and receives at most 8 KB");
    check.did("fan0 follows 1 popular account and 199 others", history, "fan0 reads 3 posts");
    check.expectThat("at most 8192 bytes", Long.class, n -> n <= 8192).got(meter.replyBytes());
    check.expectThat("at most 20 lookups", Long.class, n -> n <= 20).got(meter.lookups());
  }

  private long publishNext(String author) {
    long post = posts.isEmpty() ? 1 : posts.lastKey() + 1;
    publish(author, post);
    return post;
  }

  private void publish(String author, long post) {
    posts.put(post, author);
    writer.publish(author, post);
  }

  private void compare(Check check, String user, int count) {
    List<String> followed = graph.following(user);
    var visible = posts.descendingKeySet().stream().filter(id -> followed.contains(posts.get(id)));
    check.did(user + " reads " + count).expect(visible.limit(count).toList());
    check.got(reader.read(user, count));
  }
}
