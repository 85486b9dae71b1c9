package dev.rediscover.tools.finale;

import dev.rediscover.history.History;
import dev.rediscover.tools.finale.Client.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Five clients that read and write until they are closed. They share a few registers and a
/// counter, on which a reordered or repeated write shows. They also write many keys only once,
/// which makes the hash table grow and shows what a snapshot has lost.
///
/// Thread: one controls it, and each client has its own.
@NullMarked
final class Workload implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final int CLIENTS = 5;
  private static final int NO_PORT = 0;
  private static final long PAUSE_NANOS = 50_000_000;
  private static final List<String> REGISTERS = List.of("apple", "fig", "lime", "pear");
  private static final String[] INCREMENT = {"INCR", "visits"};

  private final List<Client> clients;
  private final AtomicInteger lastValue = new AtomicInteger();
  private final AtomicInteger lastOrder = new AtomicInteger();
  private final AtomicInteger writes = new AtomicInteger();

  /// A client holds the read lock during a command.
  private final ReadWriteLock traffic = new ReentrantReadWriteLock(true);

  private volatile int avoided = NO_PORT;
  private volatile boolean isBursting;
  private volatile boolean isClosed;

  Workload(History history, List<Integer> ports) {
    clients = IntStream.rangeClosed(1, CLIENTS).mapToObj(i -> new Client(i, history)).toList();
    for (int i = 1; i <= CLIENTS; i++) {
      Client client = client(i);
      var random = new Random(i);
      Thread.ofPlatform().daemon().start(() -> run(client, ports, random));
    }
  }

  /// @param number from 1
  Client client(int number) {
    return clients.get(number - 1);
  }

  /// The number of acknowledged writes.
  int writes() {
    return writes.get();
  }

  /// Runs an action while no command is in flight, and then keeps the clients away from a member.
  void avoid(int port, Runnable action) {
    traffic.writeLock().lock();
    try {
      avoided = port;
      action.run();
    } finally {
      traffic.writeLock().unlock();
    }
  }

  void avoidNone() {
    avoided = NO_PORT;
  }

  /// In a burst the clients only increment the counter, without pauses, so that a fault finds
  /// writes in every stage of their commit.
  void setBursting(boolean yes) {
    isBursting = yes;
  }

  /// The client stays with a member for as long as that member answers.
  private void run(Client client, List<Integer> ports, Random random) {
    int member = 0;
    while (!isClosed) {
      String[] command = isBursting ? INCREMENT : nextCommand(random);
      boolean isAnswered = send(client, ports.get(member), command);
      if (!isAnswered) {
        member = (member + 1) % ports.size();
      } else if (!command[0].equals("GET")) {
        writes.incrementAndGet();
      }
      if (!isAnswered || !isBursting) {
        LockSupport.parkNanos(random.nextLong(2 * PAUSE_NANOS));
      }
    }
    client.disconnect();
  }

  private boolean send(Client client, int port, String[] command) {
    traffic.readLock().lock();
    try {
      return port != avoided && client.send(port, TIMEOUT, command) == Outcome.ANSWERED;
    } finally {
      traffic.readLock().unlock();
    }
  }

  /// No key expires during the run, because the history has no model of time.
  private String[] nextCommand(Random random) {
    String register = REGISTERS.get(random.nextInt(REGISTERS.size()));
    String value = String.valueOf(lastValue.incrementAndGet());
    return switch (random.nextInt(10)) {
      case 0 -> new String[] {"SET", register, value};
      case 1 -> new String[] {"SET", register, value, "EX", "86400"};
      case 2 -> new String[] {"DEL", register};
      case 3 -> INCREMENT;
      case 4 -> new String[] {"SET", "order:" + lastOrder.incrementAndGet(), value};
      case 5, 6 -> new String[] {"GET", "order:" + random.nextInt(lastOrder.get() + 1)};
      default -> new String[] {"GET", register};
    };
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
