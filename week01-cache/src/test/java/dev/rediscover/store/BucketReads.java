package dev.rediscover.store;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.HashSet;
import java.util.Set;

/// Finds reads of `Dict.buckets` in the bytecode. Until 1.2 is written, `tableOf` returns no other
/// array, so no run could tell the two apart.
final class BucketReads {
  private BucketReads() {}

  /// Whether a method or one of its helpers reads the field.
  static boolean in(String method) throws IOException {
    try (InputStream file = Dict.class.getResourceAsStream("Dict.class")) {
      var skipped = new HashSet<>(Set.of("tableOf", "stepBeforeChange", "rehash"));
      return file != null && in(ClassFile.of().parse(file.readAllBytes()), method, skipped);
    }
  }

  private static boolean in(ClassModel dict, String name, Set<String> skipped) {
    return skipped.add(name)
        && dict.methods().stream()
            .filter(method -> method.methodName().equalsString(name))
            .flatMap(method -> method.code().stream())
            .flatMap(CodeModel::elementStream)
            .anyMatch(code ->
                switch (code) {
                  case FieldInstruction field -> field.name().equalsString("buckets");
                  case InvokeInstruction call when call.owner().equals(dict.thisClass()) ->
                      call.name().equalsString("bucketCount")
                          || in(dict, call.name().stringValue(), skipped);
                  default -> false;
                });
  }
}
