package dev.rediscover.project.harness;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The replies that a check accepts, and their description for the failure screen.
public record Expected(String description, Predicate<ServerReply> accepts) {
  /// A predicate that knows the exact replies among those that it accepts.
  private record WithExamples(Predicate<ServerReply> accepts, List<ServerReply> examples)
      implements Predicate<ServerReply> {
    @Override
    public boolean test(ServerReply reply) {
      return accepts.test(reply);
    }
  }

  public static final Expected OK = status("OK");
  public static final Expected PONG = status("PONG");
  public static final Expected NIL = exactly(ServerReply.ofBulk(null));
  public static final Expected NIL_ARRAY = exactly(new ServerReply('*', null, null));

  public static Expected matching(String description, Predicate<ServerReply> accepts) {
    return new Expected(description, accepts);
  }

  public static Expected status(String text) {
    return exactly(new ServerReply('+', text, null));
  }

  /// An error that starts with the prefix. The rest of its text is free.
  public static Expected error(String prefix) {
    return matching(
        "an error that starts with \"-" + prefix + "\"",
        reply ->
            reply.isError()
                && (reply.text() + " ").startsWith(prefix.isEmpty() ? "" : prefix + " "));
  }

  public static Expected integer(long value) {
    return exactly(new ServerReply(':', Long.toString(value), null));
  }

  public static Expected integerBetween(long min, long max) {
    return matching(
        "an integer from " + min + " to " + max,
        reply -> reply.type() == ':' && reply.number() >= min && reply.number() <= max);
  }

  public static Expected bulk(Object value) {
    return exactly(ServerReply.ofBulk(value.toString()));
  }

  public static Expected bulks(String... values) {
    return exactly(ServerReply.ofBulks(List.of(values)));
  }

  public Expected or(Expected other) {
    var examples = Stream.concat(examples().stream(), other.examples().stream()).toList();
    var either = new WithExamples(accepts.or(other.accepts), examples);
    return matching(description + " or " + other.description, either);
  }

  /// The same, with a reply to which a wrong one is compared on the failure screen.
  Expected like(ServerReply example) {
    return matching(description, new WithExamples(accepts, List.of(example)));
  }

  List<ServerReply> examples() {
    return accepts instanceof WithExamples known ? known.examples() : List.of();
  }

  /// A wrong reply for the failure screen, with its [FirstDifference] if it is long.
  String contrast(ServerReply got) {
    return examples().stream()
        .filter(example -> example.type() == got.type() && !NIL.accepts.test(example))
        .findFirst()
        .map(example -> FirstDifference.show(example, got))
        .orElseGet(got::toString);
  }

  private static Expected exactly(ServerReply reply) {
    return matching(reply.toString(), reply::equals).like(reply);
  }
}
