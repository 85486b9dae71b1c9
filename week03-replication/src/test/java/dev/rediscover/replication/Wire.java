package dev.rediscover.replication;

import dev.rediscover.bytes.Slice;
import dev.rediscover.persistence.RespTranscript;
import dev.rediscover.resp.Words;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Records the effects of a [Primary] or a [ReplicaLink] as text, named after the methods called.
///
/// Replication IDs are shortened to `<id a>`. The EOF mark that a replica was last sent in a
/// `$EOF:` line is shown as `<mark>`, and any other one as `<another mark>`.
final class Wire implements PrimaryEffects, LinkEffects {
  private static final Pattern ID = Pattern.compile("([a-f])\\1{39}");
  private static final Pattern MARK = Pattern.compile("(\\$EOF:)?(mark\\d{36})");

  private final List<String> lines = new ArrayList<>();
  private final Map<Integer, String> announced = new HashMap<>();
  private final StringBuilder sent = new StringBuilder();
  private int sentTo;
  private int marks;

  /// Runs during [#online], where a server reads the link's state.
  Runnable onOnline = () -> {};

  /// The key whose commands [#apply] rejects with an exception, or null.
  String rejectedKey;

  /// A replication ID. Each call returns a new object, as parsing one from a socket does.
  static String id(char letter) {
    return String.valueOf(letter).repeat(40);
  }

  /// A new EOF mark.
  String newMark() {
    return String.format(Locale.ROOT, "mark%036d", ++marks);
  }

  /// The effects since the last call. Consecutive sends to one replica are joined, and then split
  /// after each `\r\n`.
  List<String> wanted() {
    endSending();
    List<String> all = List.copyOf(lines);
    lines.clear();
    return all;
  }

  /// The mark in the last `$EOF:` line that a replica was sent, or null.
  String markOf(int replica) {
    endSending();
    return announced.get(replica);
  }

  private void endSending() {
    if (!sent.isEmpty()) {
      for (String line : sent.toString().split("(?<=\r\n)")) {
        String marked =
            MARK.matcher(line)
                .replaceAll(m -> Matcher.quoteReplacement(mark(m.group(1), m.group(2))));
        lines.add("send to " + sentTo + ": " + shorten(marked));
      }
      sent.setLength(0);
    }
  }

  private String mark(String prefix, String mark) {
    if (prefix != null) {
      announced.put(sentTo, mark);
      return prefix + "<mark>";
    }
    return mark.equals(announced.get(sentTo)) ? "<mark>" : "<another mark>";
  }

  /// The text with its replication IDs shortened.
  static String shorten(String text) {
    return ID.matcher(text).replaceAll("<id $1>");
  }

  private void note(String line) {
    endSending();
    lines.add(line);
  }

  static String text(Slice bytes) {
    return new String(bytes.toBytes(), StandardCharsets.ISO_8859_1);
  }

  @Override
  public void send(int replica, Slice bytes) {
    if (replica != sentTo) {
      endSending();
    }
    sentTo = replica;
    sent.append(text(bytes));
  }

  @Override
  public void close(int replica, String reason) {
    note("close(" + replica + ")");
  }

  @Override
  public void beginSnapshot() {
    note("beginSnapshot()");
  }

  @Override
  public void connect() {
    note("connect()");
  }

  @Override
  public void send(Slice bytes) {
    RespTranscript.of(text(bytes)).forEach(command -> note("send " + shorten(command)));
  }

  @Override
  public void close(String reason) {
    note("close()");
  }

  @Override
  public void snapshotBegins(long length) {
    note("snapshotBegins(" + length + ")");
  }

  /// Consecutive calls are joined, because the size of the pieces does not matter.
  @Override
  public void snapshotBytes(Slice bytes) {
    boolean continues = !lines.isEmpty() && lines.getLast().startsWith("snapshotBytes: ");
    note((continues ? lines.removeLast() : "snapshotBytes: ") + text(bytes));
  }

  @Override
  public void load() {
    note("load()");
  }

  @Override
  public void streamChanged() {
    note("streamChanged()");
  }

  @Override
  public void apply(List<Words> commands) {
    List<String> texts = new ArrayList<>();
    for (Words words : commands) {
      if (words.count() > 1 && text(words.word(1)).equals(rejectedKey)) {
        throw new IllegalArgumentException("this replica cannot execute the command");
      }
      StringBuilder command = new StringBuilder(text(words.word(0)));
      for (int i = 1; i < words.count(); i++) {
        command.append(' ').append(text(words.word(i)));
      }
      texts.add(command.toString());
    }
    note("apply " + texts);
  }

  @Override
  public void online(boolean resumed) {
    onOnline.run();
    note(resumed ? "online after a partial resync" : "online after a full resync");
  }
}
