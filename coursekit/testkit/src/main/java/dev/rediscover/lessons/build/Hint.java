package dev.rediscover.lessons.build;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A sentence on the compile errors that everybody makes.
final class Hint {
  /// By how javac's message begins.
  private static final Map<String, String> BY_MESSAGE =
      Map.of(
          "reached end of file",
          "a } is missing: check the method you edited last",
          "class, interface, enum, or record expected",
          "there is an extra } above this line",
          "unreachable statement",
          "the previous statement always exits: delete the starter's throw if it is still there",
          "missing return statement",
          "every path through the method must end with return or throw",
          "incompatible types: possible lossy conversion",
          "check that this is the value you mean; if so, an (int) cast silently drops the "
              + "high bits; Math.toIntExact throws on overflow",
          "invalid method declaration",
          "a constructor must have the name of its class; a method needs a return type");

  /// By a pattern for javac's message and symbol. No two patterns match the same error.
  private static final Map<String, String> ON_USAGE =
      Map.of(
          "cannot find symbol: variable [A-Z_\\d]{2,}",
          "a constant of another class or enum needs that name first: Type.CONSTANT",
          "cannot find symbol: variable [a-z].*",
          "check the spelling and the scope; a method call needs parentheses",
          "cannot find symbol: method .*",
          "check the spelling, and which object has this method",
          "\\w+ has private access in .*",
          "this field is private; to call a method of the same name, add ()",
          "(int|long) cannot be dereferenced",
          "a number, such as a handle, has no members: pass it to a method",
          "bad operand types for binary operator '[!=]='|incompatible types: <null.*",
          "the types must match: a primitive, such as an int handle, is never null",
          "no suitable method found for .*|method .* cannot be applied to given types.*",
          "match the number, order and types of the method's parameters; where it "
              + "takes a Slice, wrap a byte[] or String in Slice.of(...)",
          "incompatible types: (?!<null)(.*Slice cannot be converted .*|.* converted to .*Slice)",
          "Slice.of(...) wraps a byte[] or String, and toBytes() copies a slice's "
              + "bytes; a handle is an int, not a slice",
          "incompatible types: .*OptionalLong cannot be converted to long",
          "check isEmpty() first, and then take the number with getAsLong()",
          "variable .* might not have been initialized",
          "assign it a value on every path that leads here");

  /// For errors that match nothing in [#ON_USAGE]. The first matching pattern applies.
  private static final List<Map.Entry<String, String>> GENERAL =
      List.of(
          Map.entry(
              "cannot find symbol: class [a-z].*",
              "a class name starts with a capital; to call a static method, omit the new"),
          Map.entry(
              ".*String cannot be converted to (char|byte)",
              "a single character takes single quotes, as in 'x'"),
          Map.entry(
              ".*(int|long) cannot be converted to boolean",
              "a number is not a boolean: compare it with == or !=; a single = assigns"),
          Map.entry(
              ".*boolean cannot be converted to (int|long)",
              "a boolean is not a number: check what the call returns, or use ? 1 : 0"),
          Map.entry(
              ".*(void cannot be converted|'void' type).*",
              "this method returns nothing, so call it in a statement of its own"),
          Map.entry(
              ".*(unexpected|missing) return value",
              "a return has a value exactly if its method is not void"),
          Map.entry(
              "(incompatible|incomparable) types.*|bad operand type.*",
              "compare the type at the ^ with what the variable, method or operator needs"),
          Map.entry(
              "array required, but .*",
              "only arrays take [i]: use get and set, or charAt for a String"),
          Map.entry(
              "variable .* is already defined .*",
              "to assign the existing variable, omit the type; otherwise choose a new name"),
          Map.entry(
              "unreported exception .*",
              "catch this exception, or throw the one that the lesson names"),
          Map.entry("non-static .*", "call it on an object, not on the name of its class"),
          Map.entry(
              "local variables referenced from .*",
              "a lambda cannot use a variable that changes: write a loop instead"),
          Map.entry(
              "cannot assign a value to .*",
              "this variable is final: modify its object, or use a new local variable"),
          Map.entry(
              "constructor .* cannot be applied .*",
              "match the constructor's parameters, or use a static method that creates one"),
          Map.entry(
              "not a statement|unexpected type.*",
              "assign the result to a variable, which belongs on the left of the ="));

  private Hint() {}

  /// Advice that holds only if the mistake is on the line of the error, not in a declaration.
  static Optional<String> onUsage(String error) {
    return Stream.concat(ON_USAGE.entrySet().stream(), GENERAL.stream())
        .filter(each -> error.matches(each.getKey()))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  static Optional<String> of(CompileError error, ClassIndex classes) {
    Optional<String> missing = error.symbol().flatMap(Hint::className);
    return missing.isPresent()
        ? missing.flatMap(name -> onClass(name, classes))
        : BY_MESSAGE.entrySet().stream()
            .filter(each -> error.message().startsWith(each.getKey()))
            .map(Map.Entry::getValue)
            .findFirst();
  }

  /// `Slice` of `class Slice`, and of the `variable Slice` that `Slice.of(…)` is without its import.
  private static Optional<String> className(String symbol) {
    String name = symbol.substring(symbol.indexOf(' ') + 1);
    boolean isClass = symbol.startsWith("class ");
    boolean looksLikeOne =
        symbol.startsWith("variable ")
            && Character.isUpperCase(name.charAt(0))
            && name.chars().anyMatch(Character::isLowerCase);
    return isClass || looksLikeOne ? Optional.of(name) : Optional.empty();
  }

  private static Optional<String> onClass(String name, ClassIndex classes) {
    List<String> found = classes.named(name);
    if (found.isEmpty()) {
      return Nearest.to(name, classes.simpleNames()).map(near -> "did you mean " + near + "?");
    }
    String imports =
        found.stream().map(each -> "import " + each + ";").collect(Collectors.joining(" or "));
    return Optional.of("put  " + imports + "  at the top of the file");
  }
}
