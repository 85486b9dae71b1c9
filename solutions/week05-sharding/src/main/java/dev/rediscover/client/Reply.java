package dev.rediscover.client;

import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.RespValue;
import java.util.List;
import java.util.regex.Pattern;

/// What came of one request. If it failed, each method throws what went wrong, so nobody overlooks it.
///
/// Thread: any.
public final class Reply {
  private static final Pattern INTEGER = Pattern.compile("-?\\d{1,18}");

  private final RespValue value;
  private final ClientException failure;

  private Reply(RespValue value, ClientException failure) {
    this.value = value;
    this.failure = failure;
  }

  static Reply of(RespValue value) {
    return value instanceof RespValue.Failure(String line)
        ? failed(new ErrorReplyException(line))
        : new Reply(value, null);
  }

  static Reply failed(ClientException why) {
    return new Reply(null, why);
  }

  /// What went wrong, or null.
  public ClientException failure() {
    return failure;
  }

  /// The reply as it came, for all that the other methods don't fit.
  ///
  /// @throws ClientException if the request failed; the same holds for the other methods
  public RespValue value() {
    if (failure != null) {
      // With the trace of whoever looks at it: the exception may come from another thread.
      failure.fillInStackTrace();
      throw failure;
    }
    return value;
  }

  /// Whether there is nothing where something could have been: a GET of a key that isn't there.
  public boolean isNil() {
    return isNil(value());
  }

  /// The reply as text, or null if it [#isNil()].
  ///
  /// @throws IllegalStateException if it is a list
  public String text() {
    return text(value());
  }

  /// The bytes of a value that need not be text, or null if it [#isNil()].
  ///
  /// @throws IllegalStateException if the reply is something else
  public byte[] bytes() {
    return switch (value()) {
      case RespValue.Bulk(Slice bytes) -> bytes.toBytes();
      case RespValue other when isNil(other) -> null;
      case RespValue other -> throw isNot("bytes", other);
    };
  }

  /// The reply as a number.
  ///
  /// @throws IllegalStateException if it isn't one
  public long number() {
    return switch (value()) {
      case RespValue.Int(long number) -> number;
      case RespValue.Bool(boolean yes) -> yes ? 1 : 0;
      case RespValue.Bulk(Slice bytes) when INTEGER.matcher(bytes.toString()).matches() ->
          Long.parseLong(bytes.toString());
      case RespValue other -> throw isNot("an integer", other);
    };
  }

  /// The elements of a list as texts, null for those that aren't there. A map gives its keys and values in turn.
  ///
  /// @throws IllegalStateException if it isn't a list of such
  public List<String> texts() {
    RespValue all = value();
    if (Shape.isList(all)) {
      return Shape.elements(all).stream().map(Reply::text).toList();
    }
    throw isNot("an array", all);
  }

  /// The elements of a list, each as a reply of its own: what the commands of a transaction have brought.
  ///
  /// @throws IllegalStateException if it isn't a list
  public List<Reply> replies() {
    RespValue all = value();
    if (Shape.isList(all)) {
      return Shape.elements(all).stream().map(Reply::of).toList();
    }
    throw isNot("an array", all);
  }

  private static boolean isNil(RespValue value) {
    return value instanceof RespValue.Nil || value instanceof RespValue.NilArray;
  }

  private static String text(RespValue value) {
    String text = Shape.text(value);
    if (text == null && !isNil(value)) {
      throw isNot("a string", value);
    }
    return text;
  }

  private static IllegalStateException isNot(String what, RespValue value) {
    return new IllegalStateException("the reply is not " + what + ": " + value);
  }

  @Override
  public String toString() {
    return failure != null ? failure.toString() : value.toString();
  }
}
