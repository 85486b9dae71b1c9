package dev.rediscover.tools.worker;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Sends values between a process and its child, each as a length and that many bytes of JSON.
///
/// Thread: any.
@NullMarked
public final class Messages {
  private static final Gson GSON =
      new GsonBuilder()
          .disableHtmlEscaping()
          .serializeSpecialFloatingPointValues()
          .registerTypeHierarchyAdapter(Path.class, asText(Path::toString, Path::of))
          .registerTypeAdapter(
              byte[].class,
              asText(Base64.getEncoder()::encodeToString, Base64.getDecoder()::decode))
          .create();

  private Messages() {}

  /// Writes a value and flushes the stream.
  public static void write(DataOutputStream out, Object value) throws IOException {
    byte[] json = GSON.toJson(value).getBytes(StandardCharsets.UTF_8);
    out.writeInt(json.length);
    out.write(json);
    out.flush();
  }

  /// Reads the next value.
  ///
  /// @throws EOFException if the stream ends first
  /// @throws IOException if other output has got into the stream
  public static <T> T read(DataInputStream in, Class<T> type) throws IOException {
    int length = in.readInt();
    if (length <= 0) {
      throw new IOException("a message of " + length + " bytes");
    }
    byte[] json = in.readNBytes(length);
    if (json.length < length) {
      throw new EOFException();
    }
    try {
      return GSON.fromJson(new String(json, StandardCharsets.UTF_8), type);
    } catch (JsonParseException e) {
      throw new IOException("a damaged message", e);
    }
  }

  private static <T> TypeAdapter<T> asText(Function<T, String> format, Function<String, T> parse) {
    return new TypeAdapter<>() {
      @Override
      public void write(JsonWriter out, T value) throws IOException {
        out.value(format.apply(value));
      }

      @Override
      public T read(JsonReader in) throws IOException {
        return parse.apply(in.nextString());
      }
    };
  }
}
