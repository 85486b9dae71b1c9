package dev.rediscover.tools.serve;

import dev.rediscover.lessons.io.FileBytes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Finds the classes to which a program refers, directly or indirectly. It does not look into jars.
@NullMarked
final class UsedClasses {
  private UsedClasses() {}

  /// @param roots the internal names of the classes to start from
  /// @param first the classes that precede the class path
  static Set<String> from(Collection<String> roots, ClassSet first, List<Path> classPath) {
    List<Path> folders = classPath.stream().filter(Files::isDirectory).toList();
    var used = new HashSet<>(roots);
    var pending = new ArrayDeque<>(used);
    while (!pending.isEmpty()) {
      String name = pending.remove();
      Optional<ClassModel> type = first.type(name).or(() -> read(name, folders));
      if (type.isPresent()) {
        for (PoolEntry entry : type.get().constantPool()) {
          if (entry instanceof ClassEntry other && used.add(other.asInternalName())) {
            pending.add(other.asInternalName());
          }
        }
      }
    }
    return used;
  }

  private static Optional<ClassModel> read(String name, List<Path> folders) {
    return folders.stream()
        .map(folder -> folder.resolve(name + ".class"))
        .filter(Files::exists)
        .findFirst()
        .map(file -> ClassFile.of().parse(FileBytes.read(file)));
  }
}
