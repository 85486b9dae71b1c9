package dev.rediscover.grader.similarity;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewArrayTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.util.TreeScanner;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reduces a member to its calls, arithmetic and comparisons, in evaluation order.
///
/// The rest is left out because a decompiler does not restore it: it inlines constants, introduces
/// and removes variables, negates conditions and chooses its own kinds of loops and branches.
@NullMarked
final class OperationTokens extends TreeScanner<@Nullable Void, @Nullable Void> {
  private final Set<String> ownMethods;
  private final List<String> tokens;

  OperationTokens(Set<String> ownMethods, List<String> tokens) {
    this.ownMethods = ownMethods;
    this.tokens = tokens;
  }

  /// Uses the order of the equivalent `while` loop.
  @Override
  public @Nullable Void visitForLoop(ForLoopTree loop, @Nullable Void unused) {
    scan(loop.getInitializer(), null);
    scan(loop.getCondition(), null);
    scan(loop.getStatement(), null);
    return scan(loop.getUpdate(), null);
  }

  @Override
  public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
    if (tree == null) {
      return null;
    }
    super.scan(tree, null);
    String kind = tree.getKind().name();
    switch (tree) {
      case MethodInvocationTree call ->
          tokens.add(nameOf(call, ownMethods) + "/" + call.getArguments().size());
      case NewClassTree creation -> tokens.add("new/" + creation.getArguments().size());
      case NewArrayTree _, ArrayAccessTree _, ThrowTree _ -> tokens.add(kind);
      case InstanceOfTree _, LambdaExpressionTree _ -> tokens.add(kind);
      case CompoundAssignmentTree _ -> tokens.add(kind.replace("_ASSIGNMENT", ""));
      case UnaryTree _ when kind.endsWith("INCREMENT") -> tokens.add("PLUS");
      case UnaryTree _ when kind.endsWith("DECREMENT") -> tokens.add("MINUS");
      case BinaryTree _ when kind.contains("THAN") -> tokens.add("order");
      case BinaryTree _ when kind.endsWith("EQUAL_TO") -> tokens.add("equality");
      case BinaryTree _ when !kind.startsWith("CONDITIONAL") -> tokens.add(kind);
      default -> {}
    }
    return null;
  }

  /// The called method, or the empty string if the author can rename it.
  static String nameOf(MethodInvocationTree call, Set<String> ownMethods) {
    String name =
        call.getMethodSelect() instanceof MemberSelectTree select
            ? select.getIdentifier().toString()
            : call.getMethodSelect().toString();
    return ownMethods.contains(name) ? "" : name;
  }
}
