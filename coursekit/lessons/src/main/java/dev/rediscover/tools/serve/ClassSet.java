package dev.rediscover.tools.serve;

import dev.rediscover.lessons.inspection.SignatureBridges;
import dev.rediscover.lessons.io.Fingerprint;
import dev.rediscover.lessons.question.HuntPack;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.NullMarked;

/// Class files in memory, by internal name.
@NullMarked
public final class ClassSet {
  /// Computing stack maps would load classes, so the original ones are copied.
  static final ClassFile WRITER = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

  private final Map<String, byte[]> files = new TreeMap<>();
  private final Map<String, ClassModel> models = new TreeMap<>();

  /// Reads a jar or a folder.
  public static ClassSet read(Path path) throws IOException {
    var classes = new ClassSet();
    if (Files.isDirectory(path)) {
      for (Path file : Fingerprint.files(path)) {
        if (file.toString().endsWith(".class")) {
          classes.add(Files.readAllBytes(file));
        }
      }
      return classes;
    }
    try (var jar = new ZipFile(path.toFile())) {
      for (ZipEntry entry : jar.stream().filter(e -> e.getName().endsWith(".class")).toList()) {
        try (InputStream in = jar.getInputStream(entry)) {
          classes.add(in.readAllBytes());
        }
      }
    }
    return classes;
  }

  /// The reference of a week's module, from the bug hunts' archive. Unlike the reference's own
  /// module, that archive needs no build. The set is empty if a handout lacks the reference.
  static ClassSet referenceOf(Path module) {
    int week = Integer.parseInt(String.valueOf(module.getFileName()).replaceAll("\\D", ""));
    var classes = new ClassSet();
    HuntPack.ofModule(week).ifPresent(pack -> pack.right().values().forEach(classes::add));
    return classes;
  }

  /// Adds a class, or replaces the one with the same name.
  public void add(byte[] file) {
    ClassModel model = ClassFile.of().parse(file);
    files.put(model.thisClass().asInternalName(), file);
    models.put(model.thisClass().asInternalName(), model);
  }

  public void addAll(ClassSet other) {
    files.putAll(other.files);
    models.putAll(other.models);
  }

  /// Lets the reference's callers link to the methods whose signatures differ in this set.
  void addBridgesTo(ClassSet reference) {
    SignatureBridges.addTo(files, reference::type).values().forEach(this::add);
  }

  /// Adds a class of another set, and the classes that it encloses.
  void addWithNested(String name, ClassSet other) {
    other.files.forEach((each, file) -> {
      if (each.equals(name) || each.startsWith(name + "$")) {
        add(file);
      }
    });
  }

  void remove(String name) {
    files.remove(name);
    models.remove(name);
  }

  /// Removes the classes that were added from another set and have not been replaced since.
  void removeSame(ClassSet other) {
    files.entrySet().removeAll(other.files.entrySet());
    models.keySet().retainAll(files.keySet());
  }

  void retain(Collection<String> names) {
    files.keySet().retainAll(names);
    models.keySet().retainAll(names);
  }

  public Collection<ClassModel> all() {
    return models.values();
  }

  public Optional<ClassModel> type(String name) {
    return Optional.ofNullable(models.get(name));
  }

  public Optional<MethodModel> method(MemberId id) {
    return type(id.owner()).stream()
        .flatMap(type -> type.methods().stream())
        .filter(method -> MemberId.of(method).equals(id))
        .findFirst();
  }

  /// The constant pool entries of one kind in all classes.
  <T extends PoolEntry> Stream<T> constants(Class<T> kind) {
    return all().stream()
        .flatMap(type -> StreamSupport.stream(type.constantPool().spliterator(), false))
        .filter(kind::isInstance)
        .map(kind::cast);
  }

  /// A digest that changes with any class.
  String fingerprint() {
    MessageDigest digest = Fingerprint.sha256();
    files.values().forEach(digest::update);
    return HexFormat.of().formatHex(digest.digest());
  }

  /// Replaces the files of these classes under a folder that already has their packages.
  void writeTo(Path folder) throws IOException {
    for (Map.Entry<String, byte[]> entry : files.entrySet()) {
      Files.write(folder.resolve(entry.getKey() + ".class"), entry.getValue());
    }
  }

  public void writeJar(Path file) throws IOException {
    try (var jar = new ZipOutputStream(Files.newOutputStream(file))) {
      for (Map.Entry<String, byte[]> entry : files.entrySet()) {
        jar.putNextEntry(new ZipEntry(entry.getKey() + ".class"));
        jar.write(entry.getValue());
      }
    }
  }
}
