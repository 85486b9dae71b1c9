package dev.rediscover.grader.similarity;

import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.PrimitiveTypeTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Serializes the syntax tree of a member, with local variables numbered in declaration order.
@NullMarked
final class ExactTokens extends TreeScanner<@Nullable Void, @Nullable Void> {
  private final Tree member;
  private final List<String> tokens = new ArrayList<>();
  private final Map<String, String> locals = new HashMap<>();

  private ExactTokens(Tree member) {
    this.member = member;
  }

  static List<String> of(Tree member) {
    var scanner = new ExactTokens(member);
    scanner.scan(member, null);
    return scanner.tokens;
  }

  @Override
  public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
    if (tree != null) {
      tokens.add(tree.getKind() + " " + detail(tree));
      super.scan(tree, null);
      tokens.add(")");
    }
    return null;
  }

  private Object detail(Tree tree) {
    return switch (tree) {
      case VariableTree variable when !variable.equals(member) -> {
        locals.put(variable.getName().toString(), "#" + tokens.size());
        yield "";
      }
      case VariableTree field -> field.getName();
      case IdentifierTree name -> locals.getOrDefault(name.toString(), name.toString());
      case MethodTree method -> method.getName();
      case MemberSelectTree select -> select.getIdentifier();
      case MemberReferenceTree reference -> reference.getName();
      case ModifiersTree modifiers -> modifiers.getFlags();
      case PrimitiveTypeTree type -> type.getPrimitiveTypeKind();
      case LiteralTree literal -> String.valueOf(literal.getValue());
      default -> "";
    };
  }
}
