package dev.rediscover.consensus;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.util.FileUtils;

/// Runs the store of exercise 8.8 up to its first unsolved step, at first without a server.
public final class RatisStoreLab {
  private RatisStoreLab() {}

  public static void main(String[] args) throws IOException {
    Quiet.please();
    Path folder = Files.createTempDirectory("ratis-store");
    try {
      commands(folder);
      snapshots(folder);
      oneServer(folder.resolve("one"));
      threeServers(folder.resolve("three"));
    } catch (UnsupportedOperationException unsolved) {
      System.out.println("The lab stops at " + unsolved.getMessage());
    } finally {
      FileUtils.deleteFully(folder);
    }
    System.exit(0);
  }

  private static void commands(Path folder) {
    var store = new StoreFixture(folder);
    System.out.println("Step 1");
    print("entry 1: SET fruit grape -> " + store.apply(1, "SET fruit grape"));
    print("entry 3: INCR fruit -> " + store.apply(3, "INCR fruit"));
    print("query: GET fruit -> " + store.query("GET fruit") + ", applied " + store.applied());
  }

  private static void snapshots(Path folder) throws IOException {
    StoreFixture leader = StoreFixture.start(folder.resolve("leader"));
    System.out.println("Step 2");
    print("entry 5: INCR hits -> " + leader.apply(5, "INCR hits"));
    print("takeSnapshot -> " + leader.machine.takeSnapshot());
    StoreFixture restarted = StoreFixture.start(folder.resolve("leader"));
    print("restart: GET hits -> " + restarted.query("GET hits"));

    StoreFixture follower = StoreFixture.start(folder.resolve("follower"));
    follower.install(leader);
    System.out.println("Step 3");
    print("a follower installs it: GET hits -> " + follower.query("GET hits"));
  }

  private static void oneServer(Path folder) throws IOException {
    try (var servers = new LocalGroup(folder, "a")) {
      servers.start("a");
      System.out.println("Step 4");
      print(servers.leader() + " is the leader of a group of one");
    }
  }

  private static void threeServers(Path folder) throws IOException {
    try (var servers = new LocalGroup(folder, "a", "b", "c");
        RaftClient client = StoreClient.build(servers.group, LocalGroup.attempts())) {
      System.out.println("Step 5");
      String member = new StoreScenario(servers, client, RatisStoreLab::print).run();
      print("on " + member + ": GET old -> " + servers.query(member, "GET old"));
      print("on " + member + ": GET hits -> " + servers.query(member, "GET hits"));
    }
  }

  private static void print(String line) {
    System.out.println("  " + line);
  }
}
