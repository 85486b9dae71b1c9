package dev.rediscover.grader.judge;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.ZipBytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.attribute.ModuleAttribute;
import java.lang.constant.ModuleDesc;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.zip.Deflater;

/// Packs classes into jars.
///
/// A jar can be read by a process that may not look into the folder where the classes came from.
final class Jars {
  private Jars() {}

  /// Packs classes, given by binary name.
  static void pack(Map<String, byte[]> classes, Path jar) {
    Map<String, byte[]> files = new TreeMap<>();
    classes.forEach((name, bytes) -> files.put(name.replace('.', '/') + ".class", bytes));
    write(files, jar);
  }

  /// Packs the wanted files of some folders or jars; the first one that has a file wins.
  static void packFiles(Predicate<String> isWanted, Path jar, Path... places) {
    Map<String, byte[]> files = new TreeMap<>();
    for (Path place : places) {
      readPackage(place, "").forEach(files::putIfAbsent);
    }
    files.keySet().removeIf(isWanted.negate());
    write(files, jar);
  }

  /// Packs the folders of some packages as a module that opens nothing.
  ///
  /// @param packages the folder or jar that holds each package, by the package's path
  static void packModule(String name, Path jar, Map<String, Path> packages) {
    Map<String, byte[]> files = new TreeMap<>();
    packages.forEach((each, place) ->
        readPackage(place, each).forEach((path, bytes) -> files.put(each + "/" + path, bytes)));
    byte[] module =
        ClassFile.of()
            .buildModule(
                ModuleAttribute.of(
                    ModuleDesc.of(name),
                    built ->
                        built
                            .requires(ModuleDesc.of("java.base"), ClassFile.ACC_MANDATED, null)
                            .requires(ModuleDesc.of("java.management"), 0, null)));
    files.put("module-info.class", module);
    write(files, jar);
  }

  private static Map<String, byte[]> readPackage(Path place, String path) {
    if (!Files.isRegularFile(place)) {
      return read(place.resolve(path));
    }
    try (var jar = FileSystems.newFileSystem(place)) {
      return read(jar.getPath("/", path));
    } catch (IOException e) {
      throw new UncheckedIOException("can't read " + place, e);
    }
  }

  private static Map<String, byte[]> read(Path folder) {
    Map<String, byte[]> files = new TreeMap<>();
    CourseModule.files(folder).forEach((path, file) -> files.put(path, FileBytes.read(file)));
    return files;
  }

  private static void write(Map<String, byte[]> files, Path jar) {
    FileBytes.write(jar, ZipBytes.of(files, Deflater.NO_COMPRESSION));
  }
}
