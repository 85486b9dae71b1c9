package dev.rediscover.lessons.question;

import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.lessons.io.ZipBytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/// The classes for the bug hunts of a module: our solution, and for each hunt the classes in which wrong ones
/// differ. Compiled, and without the names of lines and variables.
///
/// A zip file, kept among this package's resources. The starter generator writes it from the module's
/// solution and its list of wrong ones.
///
/// @param madeFrom the fingerprint of the sources
/// @param right our solution's class files by binary name
/// @param wrong by the id of a hunt the class files that are different: for each wrong solution, of which a
///     cohort has one
public record HuntPack(
    String madeFrom, Map<String, byte[]> right, Map<String, List<Map<String, byte[]>>> wrong) {
  private static final String MADE_FROM = "made-from";
  private static final String RIGHT = "right";

  /// The name of a module's pack among this package's resources.
  ///
  /// @param week the first week that the module teaches
  public static String resource(int week) {
    return String.format(Locale.ROOT, "hunts/week%02d.zip", week);
  }

  /// The pack that has the hunt of an exercise.
  public static HuntPack with(String exercise) {
    int week = ExerciseId.week(exercise);
    // A module that takes two weeks has the number of its first one.
    for (int first = week; first >= week - 1; first--) {
      Optional<HuntPack> pack = ofModule(first);
      if (pack.isPresent() && pack.get().wrong.containsKey(exercise)) {
        return pack.get();
      }
    }
    throw new IllegalStateException("nothing is packed for the hunt of exercise " + exercise);
  }

  /// The pack of a module. A handout has it only together with the module's reference.
  ///
  /// @param week the first week that the module teaches
  public static Optional<HuntPack> ofModule(int week) {
    return FileBytes.resource(HuntPack.class, resource(week))
        .map(bytes -> Unchecked.get(() -> read(new ByteArrayInputStream(bytes))));
  }

  /// Reads a zip file.
  public static HuntPack read(InputStream in) throws IOException {
    String madeFrom = "";
    var right = new TreeMap<String, byte[]>();
    var wrong = new TreeMap<String, List<Map<String, byte[]>>>();
    var zip = new ZipInputStream(in);
    for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
      byte[] bytes = zip.readAllBytes();
      String[] name = entry.getName().split("/");
      if (name[0].equals(MADE_FROM)) {
        madeFrom = new String(bytes, StandardCharsets.UTF_8);
      } else if (name[0].equals(RIGHT)) {
        right.put(name[1], bytes);
      } else {
        List<Map<String, byte[]>> ofHunt = wrong.computeIfAbsent(name[0], _ -> new ArrayList<>());
        if (ofHunt.size() <= Integer.parseInt(name[1])) {
          ofHunt.add(new TreeMap<>());
        }
        ofHunt.getLast().put(name[2], bytes);
      }
    }
    return new HuntPack(madeFrom, right, wrong);
  }

  /// The same as a zip file.
  public byte[] toBytes() {
    var entries = new LinkedHashMap<String, byte[]>();
    entries.put(MADE_FROM, madeFrom.getBytes(StandardCharsets.UTF_8));
    right.forEach((type, bytes) -> entries.put(RIGHT + "/" + type, bytes));
    wrong.forEach((hunt, variants) -> {
      for (int i = 0; i < variants.size(); i++) {
        String folder = hunt + "/" + i + "/";
        variants.get(i).forEach((type, bytes) -> entries.put(folder + type, bytes));
      }
    });
    return ZipBytes.of(entries, Deflater.DEFAULT_COMPRESSION);
  }
}
