package dev.rediscover.grader.submission;

import dev.rediscover.lessons.inspection.RecordMembers;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.MethodModel;
import java.util.Set;
import java.util.stream.Collectors;

/// A class that the course gives, in a submission.
///
/// It's compiled together with what its author added, and there a name may mean something else: with a nested
/// class `Arrays` in `Slice`, that one would be asked whether two slices are equal. So the methods that our class
/// has come from our class file, and only the others from theirs.
final class GivenClass {
  private GivenClass() {}

  /// The class with our methods.
  static byte[] restored(byte[] theirs, byte[] ours) {
    ClassFile files = ClassFile.of();
    ClassModel given = files.parse(ours);
    ClassModel handedIn = files.parse(theirs);
    Set<String> known =
        given.methods().stream().map(RecordMembers::key).collect(Collectors.toSet());
    if (variables(handedIn) == variables(given)
        && handedIn.methods().stream()
            .allMatch(method -> known.contains(RecordMembers.key(method)))) {
      return ours;
    }
    return files.transformClass(
        handedIn,
        ClassTransform.dropping(element ->
                element instanceof MethodModel method && known.contains(RecordMembers.key(method)))
            .andThen(ClassTransform.endHandler(type -> given.methods().forEach(type::with))));
  }

  /// The number of fields, without the constants, which the compiler inlines.
  private static long variables(ClassModel model) {
    return model.fields().stream()
        .filter(field -> field.findAttribute(Attributes.constantValue()).isEmpty())
        .count();
  }
}
