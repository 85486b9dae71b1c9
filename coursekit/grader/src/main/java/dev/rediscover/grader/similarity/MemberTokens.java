package dev.rediscover.grader.similarity;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import dev.rediscover.lessons.io.Unchecked;
import java.io.Writer;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.jspecify.annotations.NullMarked;

/// Turns each method, field and initializer of a source file into a list of tokens.
///
/// The tokens come from the syntax tree, so they do not depend on layout or comments. The file need
/// not compile.
@NullMarked
public final class MemberTokens {
  /// Larger files are skipped, because deliberately nested code makes the parser slow.
  private static final int LENGTH_MAX = 1 << 17;

  private static final JavaCompiler JAVAC = ToolProvider.getSystemJavaCompiler();

  /// Shared, because opening the class path takes longer than parsing a file.
  private static final JavaFileManager FILES = JAVAC.getStandardFileManager(null, null, null);

  private MemberTokens() {}

  /// Tokens that are equal only for the same code, up to the names of local variables.
  public static List<List<String>> exact(String source) {
    return of(source, members -> members.stream().map(ExactTokens::of).toList());
  }

  /// Consecutive tokens of one member.
  record Gram(Comparison comparison, List<String> tokens) {}

  /// The n-grams of all members, for every comparison.
  static List<Gram> grams(String source) {
    return of(source, MemberTokens::gramsOf);
  }

  private static List<Gram> gramsOf(List<Tree> members) {
    var ownMethods = new HashSet<String>();
    for (Tree member : members) {
      if (member instanceof MethodTree method) {
        ownMethods.add(method.getName().toString());
      }
    }
    var grams = new ArrayList<Gram>();
    for (Comparison comparison : Comparison.values()) {
      for (Tree member : members) {
        List<String> tokens = comparison.tokens(member, ownMethods);
        for (int end = comparison.gramTokens; end <= tokens.size(); end++) {
          grams.add(new Gram(comparison, tokens.subList(end - comparison.gramTokens, end)));
        }
      }
    }
    return grams;
  }

  private static <T> List<T> of(String source, Function<List<Tree>, List<T>> tokenizer) {
    if (source.length() > LENGTH_MAX) {
      return List.of();
    }
    try {
      var members = new ArrayList<Tree>();
      parse(source).getTypeDecls().forEach(type -> collect(type, members));
      return tokenizer.apply(members);
    } catch (StackOverflowError | IllegalStateException nestedTooDeeply) {
      return List.of();
    }
  }

  private static void collect(Tree tree, List<Tree> members) {
    if (tree instanceof ClassTree type) {
      type.getMembers().forEach(member -> collect(member, members));
    } else {
      members.add(tree);
    }
  }

  private static synchronized CompilationUnitTree parse(String source) {
    JavaFileObject file = SimpleJavaFileObject.forSource(URI.create("string:///A.java"), source);
    var task =
        (JavacTask)
            JAVAC.getTask(
                Writer.nullWriter(), FILES, _ -> {}, List.of("-proc:none"), null, List.of(file));
    return Unchecked.get(task::parse).iterator().next();
  }
}
