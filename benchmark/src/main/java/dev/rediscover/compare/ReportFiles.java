package dev.rediscover.compare;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The files that `./compare report --out` updates: the page, its chart and the README's headline.
///
/// All files are written under temporary names and then renamed, so none is ever half written.
@NullMarked
record ReportFiles(Path folder) {
  static final String PAGE = "performance.md";
  private static final String IMAGES = "images";
  static final String CHART = IMAGES + "/performance.svg";

  /// Does everything that [#write] does except the renaming, to find problems early.
  void check() {
    Map<String, String> regions = new LinkedHashMap<>();
    ReportText.pageRegionNames().forEach(name -> regions.put(name, ""));
    store(contents(regions, "", ""), false);
  }

  /// Reads the pages again, so that it keeps edits made during the measurements.
  void write(ReportText text) {
    store(contents(text.pageRegions(), text.headline(), RatioChart.svg(text)), true);
  }

  private Map<Path, String> contents(Map<String, String> regions, String headline, String chart) {
    Map<Path, String> contents = new LinkedHashMap<>();
    Path page = folder.resolve(PAGE);
    contents.put(folder.resolve(CHART), chart);
    contents.put(page, read(page).with(regions).text());
    Path readme = folder.toAbsolutePath().normalize().resolveSibling("README.md");
    if (Files.exists(readme)) {
      MarkedPage marked = read(readme);
      if (marked.has(ReportText.HEADLINE)) {
        contents.put(readme, marked.with(Map.of(ReportText.HEADLINE, headline)).text());
      }
    }
    return contents;
  }

  private static MarkedPage read(Path file) {
    try {
      return new MarkedPage(file.toString(), Files.readString(file));
    } catch (IOException e) {
      throw new CannotCompare(
          "Cannot read " + file + ". --out needs a folder with a copy of docs/" + PAGE + ".");
    }
  }

  private void store(Map<Path, String> contents, boolean isFinal) {
    try {
      Files.createDirectories(folder.resolve(IMAGES));
      for (Map.Entry<Path, String> entry : contents.entrySet()) {
        Path file = entry.getKey();
        if (Files.exists(file) && !(Files.isRegularFile(file) && Files.isWritable(file))) {
          throw new CannotCompare("Cannot write " + file + ": it is read-only or not a file.");
        }
        Files.writeString(temporary(file), entry.getValue());
      }
      if (isFinal) {
        for (Path file : contents.keySet()) {
          Files.move(temporary(file), file, ATOMIC_MOVE);
        }
      }
    } catch (IOException e) {
      throw new CannotCompare("Cannot write the report into " + folder + ": " + e);
    } finally {
      contents.keySet().forEach(file -> temporary(file).toFile().delete());
    }
  }

  private static Path temporary(Path file) {
    return file.resolveSibling("." + file.getFileName() + ".new");
  }
}
