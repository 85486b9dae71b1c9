package dev.rediscover.consensus;

import static org.apache.ratis.protocol.RaftClientRequest.readRequestType;

import dev.rediscover.consensus.LocalGroup.Feature;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.io.Unchecked;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;

/// A console for the store on three servers, which can kill and isolate them.
public final class StoreLab {
  private static final String HELP =
      """
      SET key value, DEL key, INCR key, GET key   commands of your store
      kill a, start a     crash or restart a, b, c or the leader
      isolate a, heal     cut a member off from the others, or end all cuts
      ask a GET key       send a read to one member, without retries
      status, help, quit\
      """;

  private final LocalGroup servers;
  private final RaftClient client;
  private final boolean hasSessions;
  private final Duration replyTimeout;
  private SessionClient session;

  private StoreLab(
      LocalGroup servers, RaftClient client, boolean hasSessions, Duration replyTimeout) {
    this.servers = servers;
    this.client = client;
    this.hasSessions = hasSessions;
    this.replyTimeout = replyTimeout;
    session = new SessionClient(client, 3);
  }

  public static void main(String[] args) throws IOException {
    Charset charset = Charset.forName(System.getProperty("stdin.encoding", "UTF-8"));
    var in = new BufferedReader(new InputStreamReader(System.in, charset));
    LabFolder.runAndExit(folder -> run(folder, in, System.out, Duration.ofSeconds(10)));
  }

  /// Executes lines until `quit` or the end of the input.
  static void run(Path folder, BufferedReader in, PrintStream out, Duration replyTimeout)
      throws IOException {
    var features =
        StoreProbe.hasSnapshots(folder)
            ? EnumSet.allOf(Feature.class)
            : EnumSet.of(Feature.PARTITIONS);
    try (var servers = new LocalGroup(folder, features, "a", "b", "c");
        RaftClient client = servers.client()) {
      var lab = new StoreLab(servers, client, StoreProbe.hasSessions(folder), replyTimeout);
      out.println("Your store runs on a, b and c, and " + servers.startAll() + " leads.");
      out.println(HELP);
      while (true) {
        out.print("store> ");
        out.flush();
        String line = in.readLine();
        if (line == null || line.strip().equalsIgnoreCase("quit")) {
          out.println();
          return;
        }
        try {
          if (!line.isBlank()) {
            out.println(lab.execute(line.stripLeading()));
          }
        } catch (IllegalArgumentException rejected) {
          out.println("(error) " + rejected.getMessage());
        }
      }
    }
  }

  private String execute(String line) throws IOException {
    String[] words = line.split(" ", 2);
    String rest = words.length == 2 ? words[1] : "";
    // The store's protocol has command names in upper case.
    String name = words[0].toUpperCase(Locale.ROOT);
    String command = name + line.substring(words[0].length());
    return switch (name) {
      case "HELP" -> HELP;
      case "STATUS" -> String.join("\n", servers.names.stream().map(this::status).toList());
      case "KILL" -> kill(running(rest));
      case "START" -> start(member(rest));
      case "ISOLATE" -> isolate(running(rest));
      case "HEAL" -> heal();
      case "ASK" -> ask(rest.split(" ", 2));
      case "GET" -> call(() -> StoreClient.read(client, command));
      default -> write(command);
    };
  }

  private String member(String argument) {
    String name = argument.strip();
    if (name.equals("leader")) {
      return servers.names.stream()
          .filter(it -> servers.isRunning(it) && servers.member(it).getInfo().isLeader())
          .reduce((one, other) -> term(one) > term(other) ? one : other)
          .orElseThrow(() -> new IllegalArgumentException("there is no leader at the moment"));
    }
    if (!servers.names.contains(name)) {
      throw new IllegalArgumentException("name a member: a, b, c or leader");
    }
    return name;
  }

  private String running(String argument) {
    String name = member(argument);
    if (!servers.isRunning(name)) {
      throw new IllegalArgumentException(name + " is down; type: start " + name);
    }
    return name;
  }

  private long term(String name) {
    return servers.member(name).getInfo().getCurrentTerm();
  }

  private String kill(String name) throws IOException {
    servers.kill(name);
    return name + " is down";
  }

  private String start(String name) throws IOException {
    if (servers.isRunning(name)) {
      throw new IllegalArgumentException(name + " is already running");
    }
    servers.start(name);
    return name + " is up";
  }

  private String isolate(String name) {
    servers.isolate(name);
    return name + " is cut off from the others, but clients still reach it";
  }

  private String heal() {
    servers.heal();
    return "all members reach each other";
  }

  private String status(String name) {
    if (!servers.isRunning(name)) {
      return name + "  down";
    }
    RaftServer.Division member = servers.member(name);
    return String.format(
        Locale.ROOT,
        "%s  %-9s  term %d  last entry %d  applied %d%s",
        name,
        member.getInfo().getCurrentRole().name().toLowerCase(Locale.ROOT),
        term(name),
        servers.lastIndex(name),
        member.getInfo().getLastAppliedIndex(),
        servers.isIsolated(name) ? "  isolated" : "");
  }

  private String ask(String[] words) {
    if (words.length < 2) {
      throw new IllegalArgumentException("name a member and a query, as in: ask a GET key");
    }
    String name = running(words[0]);
    return call(() -> {
      try {
        String reply = servers.ask(name, readRequestType(), words[1]).get();
        return reply.equals("_") ? null : reply.replaceFirst("^-", "+(error) ").substring(1);
      } catch (ExecutionException refused) {
        return "(refused) " + refused.getCause().getMessage();
      }
    });
  }

  private String write(String command) {
    SessionClient current = session;
    boolean addsSession = hasSessions && !command.startsWith("ONCE ");
    try {
      return call(() -> addsSession ? current.write(command) : StoreClient.write(client, command));
    } catch (IllegalArgumentException error) {
      throw new IllegalArgumentException(error.getMessage() + " (help lists the commands)", error);
    }
  }

  private String call(Callable<String> request) {
    Future<String> call = LocalGroup.begin(request);
    Poll.within(replyTimeout, call::isDone);
    servers.rethrowFailure();
    if (call.cancel(true)) {
      // The interrupted thread may still be using the session.
      session = new SessionClient(client, 3);
      return "(no reply) Is a majority running? A write may still take effect.";
    }
    if (call.state() == Future.State.SUCCESS) {
      return Objects.requireNonNullElse(call.resultNow(), "(nil)");
    }
    if (call.exceptionNow() instanceof IOException failed) {
      boolean isRefused = failed instanceof StateMachineException && failed.getCause() != null;
      return "(failed) " + (isRefused ? failed.getCause() : failed).getMessage();
    }
    throw Unchecked.rethrown(call.exceptionNow());
  }
}
