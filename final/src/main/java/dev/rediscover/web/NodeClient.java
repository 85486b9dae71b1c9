package dev.rediscover.web;

import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.ReplyReader;
import dev.rediscover.resp.RespValue;
import dev.rediscover.resp.RespWriter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A connection to another node, on which it is asked what it says of itself. It is made anew when it has ended.
///
/// Thread: one at a time.
public final class NodeClient implements AutoCloseable {
  private static final int MILLIS_MAX = 900;

  private final InetSocketAddress address;
  private final Credentials credentials;
  private final int patienceMillis;
  private String name = "";
  private boolean pipelinesLogin;
  private Socket socket;
  private ReplyReader replies;

  /// What a node wants to know of its clients.
  ///
  /// @param password empty for none
  /// @param door what a connection begins with
  public record Credentials(String user, String password, Door door) {
    /// For nodes that don't encrypt.
    public Credentials(String user, String password) {
      this(user, password, Socket::new);
    }
  }

  /// An error that the node has sent, so it has not run the command.
  public static final class ErrorReply extends IOException {
    private static final long serialVersionUID = 1;

    ErrorReply(String line) {
      super(line);
    }
  }

  /// Makes sockets, as other nodes want them: encrypted or not.
  @FunctionalInterface
  public interface Door {
    /// @return one that isn't connected
    Socket newSocket() throws IOException;
  }

  /// One that is soon out of patience: whoever looks at many nodes must not wait for one.
  public NodeClient(String host, int port, Credentials credentials) {
    this(host, port, credentials, MILLIS_MAX);
  }

  /// @param patienceMillis for an answer
  public NodeClient(String host, int port, Credentials credentials, int patienceMillis) {
    this.address = InetSocketAddress.createUnresolved(host.isEmpty() ? "127.0.0.1" : host, port);
    this.credentials = credentials;
    this.patienceMillis = patienceMillis;
  }

  /// Gives its connections a client name, from their first command on.
  NodeClient named(String clientName) {
    name = clientName;
    return this;
  }

  /// Sends the first command without waiting for the reply to the login, which a Raft leader holds
  /// while it has no majority.
  public NodeClient pipeliningLogin() {
    pipelinesLogin = true;
    return this;
  }

  /// What it says of itself.
  ///
  /// @throws IOException if it can't be reached, does not answer in time, or refuses to
  public NodeReport report() throws IOException {
    List<RespValue> answers =
        ask(List.of(List.of("INFO"), List.of("CLUSTER", "INFO"), List.of("CLUSTER", "NODES")));
    if (answers.getFirst() instanceof RespValue.Failure(String line)) {
      // It may let somebody in who connects anew.
      close();
      throw new IOException(line);
    }
    return NodeReport.of(text(answers.get(0)), text(answers.get(1)), text(answers.get(2)));
  }

  /// Runs a command.
  ///
  /// @throws IOException if it can't be reached, does not answer in time, or answers with an error
  public String ask(String... words) throws IOException {
    return text(answer(List.of(words)));
  }

  /// Runs a command that answers with a list; what is in lists in it stands in their place.
  ///
  /// @throws IOException as [#ask(String...)]
  public List<String> list(String... words) throws IOException {
    return flat(answer(List.of(words))).toList();
  }

  private static Stream<String> flat(RespValue value) {
    return value instanceof RespValue.Array(List<RespValue> elements)
        ? elements.stream().flatMap(NodeClient::flat)
        : Stream.of(text(value));
  }

  private RespValue answer(List<String> command) throws IOException {
    RespValue answer = ask(List.of(command)).getFirst();
    if (answer instanceof RespValue.Failure(String line)) {
      throw new ErrorReply(line);
    }
    return answer;
  }

  private List<RespValue> ask(List<List<String>> commands) throws IOException {
    try {
      if (socket != null) {
        return exchange(commands);
      }
      connect();
      List<List<String>> login = login();
      if (!pipelinesLogin) {
        exchange(login);
        return exchange(commands);
      }
      List<RespValue> all = exchange(Stream.concat(login.stream(), commands.stream()).toList());
      return all.subList(login.size(), all.size());
    } catch (IOException | RuntimeException failed) {
      close();
      throw failed instanceof IOException cannot ? cannot : new IOException(failed);
    }
  }

  private void connect() throws IOException {
    socket = credentials.door().newSocket();
    replies = new ReplyReader();
    socket.connect(new InetSocketAddress(address.getHostString(), address.getPort()), MILLIS_MAX);
    socket.setSoTimeout(patienceMillis);
    socket.setTcpNoDelay(true);
  }

  /// The command that a new connection begins with, if any.
  private List<List<String>> login() {
    List<String> auth = new ArrayList<>();
    if (!credentials.password().isEmpty()) {
      String user = credentials.user().isEmpty() ? "default" : credentials.user();
      auth.addAll(List.of("AUTH", user, credentials.password()));
    }
    if (!name.isEmpty()) {
      auth.addAll(0, List.of("HELLO", "2", "SETNAME", name));
    }
    return auth.isEmpty() ? List.of() : List.of(auth);
  }

  private List<RespValue> exchange(List<List<String>> commands) throws IOException {
    RespWriter request = new RespWriter();
    for (List<String> command : commands) {
      request.array(command.size());
      command.forEach(word -> request.bulk(word));
    }
    request.drainTo(socket.getOutputStream());
    RespValue[] answers = new RespValue[commands.size()];
    for (int i = 0; i < answers.length; i++) {
      answers[i] = replies.read(socket.getInputStream());
    }
    return List.of(answers);
  }

  /// Of an error nothing is left: outside a cluster CLUSTER NODES is one.
  private static String text(RespValue value) {
    return switch (value) {
      case RespValue.Bulk(Slice bytes) -> bytes.toString();
      case RespValue.Verbatim(String _, Slice bytes) -> bytes.toString();
      case RespValue.Simple(String line) -> line;
      case RespValue.Int(long number) -> String.valueOf(number);
      default -> "";
    };
  }

  @Override
  public void close() {
    if (socket != null) {
      try {
        socket.close();
      } catch (IOException gone) {
        // It is to be gone.
      }
      socket = null;
    }
  }
}
