package dev.rediscover.lessons.build;

import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.Fingerprint;
import dev.rediscover.lessons.io.Unchecked;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.regex.Pattern;

/// The classes that an import can name: the course's, and those of `java.base`.
///
/// Invariant: every name is a whole one, `dev.rediscover.bytes.Slice`; nested classes are kept apart.
final class ClassIndex {
  private static final String OURS = "dev/rediscover/";

  private static final Pattern NESTED =
      Pattern.compile("(?m)^  (?:(?!private)[a-z-]+ )*(?:class|interface|enum|record) (\\w+)");

  private final TreeSet<String> course = new TreeSet<>();
  private final TreeSet<String> nested = new TreeSet<>();

  /// @param places folders of sources or classes, and jars; what is not there is left out
  ClassIndex(List<Path> places) {
    for (Path place : places) {
      for (String file : Unchecked.get(() -> files(place))) {
        add(file);
        addNested(place, file);
      }
    }
  }

  private static List<String> files(Path place) throws IOException {
    if (Files.isDirectory(place)) {
      return Fingerprint.files(place).stream()
          .map(file -> place.relativize(file).toString().replace('\\', '/'))
          .toList();
    }
    if (Files.isRegularFile(place)) {
      try (var jar = new JarFile(place.toFile())) {
        return jar.stream().map(entry -> entry.getName()).toList();
      }
    }
    return List.of();
  }

  private void add(String file) {
    int dot = file.lastIndexOf('.');
    boolean isClass = file.endsWith(".java") || file.endsWith(".class");
    if (isClass && file.startsWith(OURS) && !file.contains("$") && !file.contains("-")) {
      course.add(file.substring(0, dot).replace('/', '.'));
    }
  }

  private void addNested(Path place, String file) {
    if (file.matches(OURS + "[\\w/]+(\\$[A-Z]\\w*)+\\.class")) {
      nested.add(file.replace(".class", "").replaceAll("[/$]", "."));
    } else if (file.matches(OURS + "[\\w/]+\\.java") && Files.isDirectory(place)) {
      String outer = file.replace(".java", "").replace('/', '.');
      NESTED
          .matcher(new String(FileBytes.read(place.resolve(file)), StandardCharsets.ISO_8859_1))
          .results()
          .forEach(type -> nested.add(outer + "." + type.group(1)));
    }
  }

  /// The classes called `simpleName`; those of the course alone where it has one.
  List<String> named(String simpleName) {
    List<String> ours = course.stream().filter(name -> name.endsWith("." + simpleName)).toList();
    List<String> topLevel = ours.isEmpty() ? jdk(simpleName) : ours;
    return topLevel.isEmpty()
        ? nested.stream().filter(name -> name.endsWith("." + simpleName)).toList()
        : topLevel;
  }

  /// The simple names of the course's classes.
  List<String> simpleNames() {
    return course.stream().map(name -> name.substring(name.lastIndexOf('.') + 1)).toList();
  }

  private static List<String> jdk(String simpleName) {
    ModuleReference base = ModuleFinder.ofSystem().find("java.base").orElseThrow();
    var found = new ArrayList<String>();
    try (var reader = base.open()) {
      for (ModuleDescriptor.Exports each : base.descriptor().exports()) {
        String file = each.source().replace('.', '/') + "/" + simpleName + ".class";
        if (!each.isQualified() && reader.find(file).isPresent()) {
          found.add(each.source() + "." + simpleName);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    found.sort(null);
    return found;
  }
}
