package dev.rediscover.grader.submission;

import dev.rediscover.grader.submission.Upload.Platform;
import dev.rediscover.grader.submission.Upload.Sender;
import dev.rediscover.lessons.io.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Parses the names that Canvas, Moodle and Blackboard give to the entries of a bulk download.
@NullMarked
final class UploadNames {
  /// `doejane_LATE_12346_678903_Dict-1.java`, `doejane_12346_text.html`, `anon_x7Kp2_678903_a.zip`.
  private static final Pattern CANVAS =
      Pattern.compile(
          "(?:(?<name>.*?)_)??(?:(?<late>LATE|late)_)?(?<id>[1-9]\\d*|anon_[A-Za-z0-9]{5})_"
              + "(?:(?<file>[1-9]\\d{0,17})_(?<original>.+)|(?<page>(?:text|link)\\.html))");

  /// `Jane Doe_4711_assignsubmission_file_`, followed by the file's name in the flat layout.
  private static final Pattern MOODLE =
      Pattern.compile("(?<name>.+?)_(?<id>\\d+)_assignsubmission_[a-z0-9]+(?:_(?<original>.*))?");

  /// `Week 1_jdoe_attempt_2027-02-01-18-30-05_Dict.java`. The word `attempt` is translated.
  private static final Pattern BLACKBOARD =
      Pattern.compile(
          "(?<attempt>(?<head>.+?)_(?<word>\\p{L}+)_(?<time>\\d{4}(?:-\\d\\d){5}))"
              + "(?:\\.txt|_(?<original>.+))");

  /// The first line of a receipt: `Name: Jane Doe (jdoe)`.
  private static final Pattern RECEIPT = Pattern.compile("[^:\n]*:\\s*(.*) \\(([^()\n]+)\\)");

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd-HH-mm-ss", Locale.ROOT);
  private static final int RECEIPT_BYTES = 1024;

  private UploadNames() {}

  /// The name of a file in composed form. macOS stores `ü` as two characters.
  static String fileName(Path path) {
    return Normalizer.normalize(String.valueOf(path.getFileName()), Normalizer.Form.NFC);
  }

  /// Parses a Canvas name, unless another system's marker comes first. The student chooses the end
  /// of the name, so a later marker means nothing.
  static Optional<Upload> canvas(Path path) {
    Matcher name = CANVAS.matcher(fileName(path));
    if (!name.matches()) {
      return Optional.empty();
    }
    String student = Objects.requireNonNullElse(name.group("name"), "");
    if (student.contains("_assignsubmission")
        || BLACKBOARD.matcher(student + "_x").matches()
        || (name.group("name") == null && !name.group("id").startsWith("anon_"))) {
      return Optional.empty();
    }
    var sender = new Sender(Platform.CANVAS, student, name.group("id"), name.group("late") != null);
    boolean isFile = name.group("file") != null;
    long sequence = isFile ? Long.parseLong(name.group("file")) : 0;
    String original = name.group(isFile ? "original" : "page");
    return Optional.of(new Upload(sender, path, original, sequence, Optional.empty()));
  }

  static Optional<Upload> moodle(Path path) {
    Matcher name = MOODLE.matcher(fileName(path));
    if (!name.matches()) {
      return Optional.empty();
    }
    var sender = new Sender(Platform.MOODLE, name.group("name"), name.group("id"), false);
    String original = Objects.requireNonNullElse(name.group("original"), "");
    return Optional.of(new Upload(sender, path, original, 0, Optional.empty()));
  }

  /// Parses a Blackboard name, whose time is local to `zone`.
  static Optional<Upload> blackboard(Path path, ZoneId zone) {
    Matcher name = BLACKBOARD.matcher(String.valueOf(path.getFileName()));
    if (!name.matches()) {
      return Optional.empty();
    }
    Path receipt = path.resolveSibling(name.group("attempt") + ".txt");
    if (!name.group("word").equals("attempt") && !Files.isRegularFile(receipt)) {
      return Optional.empty();
    }
    try {
      Instant time = LocalDateTime.parse(name.group("time"), TIME).atZone(zone).toInstant();
      String original = Objects.requireNonNullElse(name.group("original"), "");
      Sender sender = blackboardSender(name.group("head"), receipt);
      return Optional.of(new Upload(sender, path, original, 0, Optional.of(time)));
    } catch (DateTimeParseException notATime) {
      return Optional.empty();
    }
  }

  /// The part of a Blackboard name that all attempts of a student share: `Week 1_jdoe`.
  static String blackboardHead(Path path) {
    return BLACKBOARD.matcher(fileName(path)).replaceFirst("${head}");
  }

  /// The assignment and the username can both contain `_`, and only the receipt separates them.
  private static Sender blackboardSender(String head, Path receipt) {
    Matcher line = RECEIPT.matcher(beginning(receipt));
    if (line.lookingAt() && head.endsWith("_" + line.group(2))) {
      return new Sender(Platform.BLACKBOARD, line.group(1), line.group(2), false);
    }
    return new Sender(Platform.BLACKBOARD, "", List.of(head.split("_", -1)).getLast(), false);
  }

  private static String beginning(Path receipt) {
    try (InputStream in = Files.newInputStream(receipt)) {
      return TextDecoder.decode(in.readNBytes(RECEIPT_BYTES));
    } catch (IOException noReceipt) {
      return "";
    }
  }
}
