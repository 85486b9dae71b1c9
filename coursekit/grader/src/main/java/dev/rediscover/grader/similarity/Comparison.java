package dev.rediscover.grader.similarity;

import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import dev.rediscover.grader.similarity.ReferenceSimilarity.Match;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// A way to compare code, with the thresholds at which it flags an exercise.
@NullMarked
enum Comparison {
  /// Finds copies of the source.
  STRUCTURE(8, 20, 0.7, 60, 0.9, 150),

  /// Finds decompiled classes. Independent solutions agree more often in these tokens, so the
  /// shares are higher.
  OPERATIONS(3, 8, 0.8, 60, 0.95, 75);

  /// The n of the n-grams.
  final int gramTokens;

  /// An exercise with fewer n-grams has too few distinct solutions to be judged.
  final int gramsMin;

  /// Independent solutions of a short exercise can be very similar, so a single exercise needs
  /// both this similarity and this many n-grams in common.
  private final double singleShare;

  private final int singleGrams;

  /// Short exercises are flagged if several of them are almost identical to the reference.
  private final double jointShare;

  private final int jointGrams;

  Comparison(
      int gramTokens,
      int gramsMin,
      double singleShare,
      int singleGrams,
      double jointShare,
      int jointGrams) {
    this.gramTokens = gramTokens;
    this.gramsMin = gramsMin;
    this.singleShare = singleShare;
    this.singleGrams = singleGrams;
    this.jointShare = jointShare;
    this.jointGrams = jointGrams;
  }

  /// @param ownMethods the methods that the file declares, whose names its author can change
  List<String> tokens(Tree member, Set<String> ownMethods) {
    var tokens = new ArrayList<String>();
    var scanner =
        this == STRUCTURE
            ? new StructureTokens(ownMethods, tokens)
            : new OperationTokens(ownMethods, tokens);
    scanner.scan(member instanceof MethodTree method ? method.getBody() : member, null);
    return tokens;
  }

  /// The exercises of one submission that reach a threshold.
  List<Match> flagged(List<Match> all) {
    int together = all.stream().filter(m -> m.share() >= jointShare).mapToInt(Match::grams).sum();
    return all.stream()
        .filter(match ->
            (match.share() >= singleShare && match.grams() >= singleGrams)
                || (match.share() >= jointShare && together >= jointGrams))
        .toList();
  }
}
