package dev.rediscover.design.newsfeed;

import dev.rediscover.design.support.LabServer;
import dev.rediscover.design.support.Overlap;
import dev.rediscover.design.support.SequenceDiagram;
import dev.rediscover.design.support.ServerMeter;
import java.util.List;

/// Draws a friend's post that waits in the queue behind a popular one, and prints what posts cost.
public final class NewsFeedLab {
  private static final int STEPS_BEFORE_THE_READ = 20;

  private NewsFeedLab() {}

  /// Runs the lab.
  public static void main(String[] args) {
    try (var server = new LabServer()) {
      drawRace(server);
      printCosts(server);
    }
  }

  private static void drawRace(LabServer server) {
    var graph = new FollowGraph();
    graph.resize("star", NewsFeed.POPULAR_ABOVE + 1);
    graph.follow("ann", "bob");
    var worker = new NewsFeed(server.connect(), graph);
    var reader = new NewsFeed(server.connect(), graph);
    var diagram = new SequenceDiagram(NewsFeed.class, "Worker", "Redis", "Ann");
    diagram.replace("fan\\d+", "<fan>");
    diagram.note("queued: post 1 by a star, post 2 by Ann's friend");
    Runnable drainQueue =
        () -> {
          worker.publish("star", 1);
          worker.publish("bob", 2);
        };
    Overlap.at(
        STEPS_BEFORE_THE_READ,
        () -> diagram.run("Worker", drainQueue),
        () -> diagram.note("Ann", "sees " + diagram.call("Ann", () -> reader.read("ann", 3))));
    diagram.print();
  }

  private static void printCosts(LabServer server) {
    var graph = new FollowGraph();
    var feed = new NewsFeed(server.connect(), graph);
    long postId = 2;
    for (int followers : List.of(200, 50_000)) {
      String author = "author" + followers;
      graph.resize(author, followers);
      var meter = new ServerMeter(server);
      feed.publish(author, ++postId);
      System.out.println("one post to " + followers + " followers: " + meter.writes() + " writes");
    }
  }
}
