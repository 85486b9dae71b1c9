package dev.rediscover.workshop.serve;

import dev.rediscover.tools.serve.ClassSet;
import dev.rediscover.tools.serve.MemberId;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The methods that a program can reach, by rapid type analysis: a virtual call reaches only the
/// classes that reachable code instantiates.
final class CallGraph {
  private final ClassSet classes;
  private final Map<MemberId, MemberId> callers = new HashMap<>();
  private final Deque<MemberId> pending = new ArrayDeque<>();
  private final Map<String, Set<String>> instances = new HashMap<>();
  private final Map<String, Set<MemberId>> virtualCalls = new HashMap<>();
  private MemberId current;

  CallGraph(ClassSet classes, String mainClass) {
    this.classes = classes;
    reach(mainClass, new MemberId(mainClass, "main", "([Ljava/lang/String;)V"));
    while (!pending.isEmpty()) {
      current = pending.remove();
      initialize(current.owner());
      classes.method(current).orElseThrow().code().ifPresent(code -> code.forEach(this::visit));
    }
  }

  boolean reaches(MemberId method) {
    return callers.containsKey(method);
  }

  /// A chain of calls from the method back to `main`.
  List<String> pathTo(MemberId method) {
    return Stream.iterate(method, each -> each != null, callers::get).map(MemberId::title).toList();
  }

  private void visit(CodeElement element) {
    switch (element) {
      case NewObjectInstruction created -> instantiate(created.className().asInternalName());
      case FieldInstruction field -> initialize(field.owner().asInternalName());
      case InvokeInstruction call
          when call.opcode() == Opcode.INVOKESTATIC || call.opcode() == Opcode.INVOKESPECIAL ->
          reach(call.owner().asInternalName(), MemberId.of(call.method()));
      case InvokeInstruction call -> dispatch(MemberId.of(call.method()));
      case InvokeDynamicInstruction call -> {
        instantiate(call.typeSymbol().returnType().descriptorString().replaceAll("^L|;$", ""));
        for (var argument : call.invokedynamic().bootstrap().arguments()) {
          if (argument instanceof MethodHandleEntry handle) {
            MemberId target = MemberId.of(handle.reference());
            reach(target.owner(), target);
            if (target.name().equals("<init>")) {
              instantiate(target.owner());
            } else {
              dispatch(target);
            }
          }
        }
      }
      default -> {}
    }
  }

  private void initialize(String type) {
    reach(type, new MemberId(type, "<clinit>", "()V"));
  }

  private void dispatch(MemberId method) {
    if (virtualCalls.computeIfAbsent(method.owner(), _ -> new HashSet<>()).add(method)) {
      instances.getOrDefault(method.owner(), Set.of()).forEach(type -> reach(type, method));
    }
  }

  private void instantiate(String type) {
    for (String parent : supertypes(type)) {
      if (instances.computeIfAbsent(parent, _ -> new HashSet<>()).add(type)) {
        virtualCalls.getOrDefault(parent, Set.of()).forEach(method -> reach(type, method));
        if (classes.type(parent).isEmpty()
            && (!parent.startsWith("java/") || parent.equals("java/lang/Comparable"))) {
          // A library may call any method of a class that extends one of its types.
          classes.type(type).stream()
              .flatMap(model -> model.methods().stream())
              .forEach(method -> reach(type, MemberId.of(method)));
        }
      }
    }
  }

  /// Reaches the implementation of a method that a class declares or inherits.
  private void reach(String type, MemberId method) {
    supertypes(type).stream()
        .map(parent -> new MemberId(parent, method.name(), method.descriptor()))
        .filter(each -> classes.method(each).flatMap(found -> found.code()).isPresent())
        .findFirst()
        .filter(found -> !reaches(found))
        .ifPresent(found -> {
          callers.put(found, current);
          pending.add(found);
        });
  }

  private List<String> supertypes(String type) {
    var all = new ArrayList<>(List.of(type));
    classes.type(type).stream()
        .flatMap(model -> Stream.concat(model.superclass().stream(), model.interfaces().stream()))
        .forEach(parent -> all.addAll(supertypes(parent.asInternalName())));
    return all;
  }
}
