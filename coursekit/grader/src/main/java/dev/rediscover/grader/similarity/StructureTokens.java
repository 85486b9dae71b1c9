package dev.rediscover.grader.similarity;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reduces a member to its statements, operators, numbers and calls to other files.
@NullMarked
final class StructureTokens extends TreeScanner<@Nullable Void, @Nullable Void> {
  private final Set<String> ownMethods;
  private final List<String> tokens;

  StructureTokens(Set<String> ownMethods, List<String> tokens) {
    this.ownMethods = ownMethods;
    this.tokens = tokens;
  }

  @Override
  public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
    switch (tree) {
      case null -> {}
      case BlockTree _, ParenthesizedTree _, ExpressionStatementTree _ -> super.scan(tree, null);
      case IdentifierTree _, MemberSelectTree _ -> tokens.add("name");
      case TypeCastTree cast -> scan(cast.getExpression(), null);
      case LiteralTree literal ->
          tokens.add(literal.getValue() instanceof String ? "text" : "" + literal.getValue());
      case VariableTree variable -> {
        tokens.add("variable");
        scan(variable.getInitializer(), null);
      }
      case NewClassTree creation -> {
        tokens.add("new");
        scan(creation.getArguments(), null);
        scan(creation.getClassBody(), null);
      }
      case MethodInvocationTree call -> addCall(call);
      default -> {
        tokens.add(tree.getKind().name());
        super.scan(tree, null);
      }
    }
    return null;
  }

  private void addCall(MethodInvocationTree call) {
    if (call.getMethodSelect() instanceof MemberSelectTree select
        && select.getExpression() instanceof MethodInvocationTree receiver) {
      scan(receiver, null);
    }
    tokens.add(OperationTokens.nameOf(call, ownMethods) + "()");
    scan(call.getArguments(), null);
  }
}
