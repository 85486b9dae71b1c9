package dev.rediscover.consensus;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/// Writes and reads text of any length, whereas `writeUTF` fails above 65,535 bytes. Long text is
/// split into pieces, so a snapshot that `writeUTF` wrote can be read too.
@NullMarked
final class SnapshotStrings {
  /// `writeUTF` needs up to three bytes for a `char`.
  private static final int PIECE_CHARS = 65_535 / 3;

  /// Precedes every piece but the last. Text that was decoded from UTF-8 has no unpaired surrogate.
  private static final String MORE = String.valueOf(Character.MIN_HIGH_SURROGATE);

  private SnapshotStrings() {}

  static void write(DataOutputStream out, String text) throws IOException {
    int start = 0;
    for (; text.length() - start > PIECE_CHARS; start += PIECE_CHARS) {
      out.writeUTF(MORE);
      out.writeUTF(text.substring(start, start + PIECE_CHARS));
    }
    out.writeUTF(text.substring(start));
  }

  static String read(DataInputStream in) throws IOException {
    var text = new StringBuilder();
    String piece = in.readUTF();
    while (piece.equals(MORE)) {
      text.append(in.readUTF());
      piece = in.readUTF();
    }
    return text.append(piece).toString();
  }
}
