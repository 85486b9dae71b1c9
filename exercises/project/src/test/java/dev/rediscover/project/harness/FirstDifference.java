package dev.rediscover.project.harness;

import dev.rediscover.lessons.Show;
import java.util.Arrays;
import java.util.List;

/// Shows where two replies differ, if the failure screen has to shorten one of them.
public final class FirstDifference {
  private static final int CONTEXT_BYTES = 20;
  private static final int WIDTH = 58;

  private FirstDifference() {}

  /// The reply, followed by its first difference from the expected one if that may be hidden.
  public static String show(ServerReply expected, ServerReply got) {
    boolean isShortened =
        Math.max(expected.encode().length(), got.encode().length()) > ServerReply.SHOWN_BYTES;
    return got + (isShortened ? locate(expected, got, "") : "");
  }

  private static String locate(ServerReply expected, ServerReply got, String element) {
    if (expected.type() == '$' && got.type() == '$' && !isNil(expected) && !isNil(got)) {
      return compare(expected.text(), got.text(), element.isEmpty() ? " of the value" : element);
    } else if (expected.items() != null && got.items() != null) {
      List<ServerReply> wanted = expected.items();
      int i = Arrays.mismatch(wanted.toArray(), got.items().toArray());
      if (i >= 0 && i < Math.min(wanted.size(), got.items().size())) {
        return locate(wanted.get(i), got.items().get(i), " of element " + i + element);
      }
    }
    // Another type or number of elements is visible at the start of the reply.
    return element.isEmpty() ? "" : compare(expected.encode(), got.encode(), element);
  }

  private static boolean isNil(ServerReply bulk) {
    return bulk.text() == null;
  }

  private static String compare(String expected, String got, String place) {
    int offset = Arrays.mismatch(expected.toCharArray(), got.toCharArray());
    if (offset < 0) {
      return "";
    }
    // An escaped byte takes up to four columns.
    int reach = CONTEXT_BYTES;
    while (around(expected, offset, reach).length() > WIDTH
        || around(got, offset, reach).length() > WIDTH) {
      reach--;
    }
    return String.join(
        "\n",
        "\nthe first difference is at offset " + offset + place + ":",
        "expected  " + around(expected, offset, reach),
        "got       " + around(got, offset, reach));
  }

  private static String around(String bytes, int offset, int reach) {
    int from = Math.max(0, offset - reach);
    int to = Math.min(bytes.length(), offset + reach);
    return (from > 0 ? "…" : "")
        + Show.show(bytes.substring(from, to))
        + (to < bytes.length() ? "…" : "");
  }
}
