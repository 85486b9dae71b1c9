package dev.rediscover.sharding;

/// Traces a write and a read through one coordinator, up to the first unsolved handler.
public final class CoordinatorShow {
  private CoordinatorShow() {}

  public static void main(String[] args) {
    var a = new DynamoFixture(ReadRepair.NONE);
    try {
      show(a, () -> a.put(7, "cart", "milk@2", Consistency.QUORUM));
      show(a, () -> a.ack("b", 7));
      show(a, () -> a.ack("b", 7));
      show(a, () -> a.ack("c", 7));
      show(a, () -> a.get(8, "cart", Consistency.QUORUM));
      show(a, () -> a.respond("d", 8, "tea@1"));
      show(a, () -> a.respond("c", 8, "milk@2"));
      show(a, () -> a.tick(500));
    } catch (UnsupportedOperationException unsolved) {
      System.out.println("The trace stops at " + unsolved.getMessage());
    }
  }

  private static void show(DynamoFixture node, Runnable handler) {
    handler.run();
    System.out.println(node.story.getLast());
    node.effects().forEach(effect -> System.out.println("    " + effect));
  }
}
