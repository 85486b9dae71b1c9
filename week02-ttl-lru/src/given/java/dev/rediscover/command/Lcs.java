package dev.rediscover.command;

import dev.rediscover.bytes.Slice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// A longest common subsequence of two byte strings, and where its pieces stand in both.
///
/// You may skip this file: no exercise asks for it.
///
/// Thread: any one at a time.
final class Lcs {
  /// A piece that stands in both strings without a gap.
  ///
  /// @param inA where it begins in the first
  /// @param inB where it begins in the second
  /// @param length at least 1
  record Match(int inA, int inB, int length) {}

  private final byte[] common;
  private final List<Match> matches = new ArrayList<>();

  /// Compares two strings. Takes a bit for each pair of their bytes, and handles 64 pairs at a time.
  Lcs(Slice a, Slice b) {
    /*
     * best(i, j), the length for the first i bytes of a and the first j of b, exceeds best(i, j-1)
     * by 0 or 1. So a row of that table is a bit vector, here with a 0 where the length grows, and
     * one long addition derives it from the row before (Crochemore, Iliopoulos, Pinzon and Reid,
     * A fast and practical bit-vector algorithm for the longest common subsequence problem, 2001).
     * If the last bytes differ, the way back leads up exactly where the length grows.
     */
    long[][] positions = positions(a, b);
    long[] up = new long[words((long) a.length() * b.length()) + 1];
    long[] row = new long[words(b.length())];
    Arrays.fill(row, -1);
    for (int i = 0; i < a.length(); i++) {
      long[] equal = positions[a.at(i) & 0xff];
      long cell = (long) i * b.length();
      int first = (int) (cell >>> 6);
      long carry = 0;
      for (int word = 0; word < row.length; word++) {
        long before = row[word];
        long matched = before & equal[word];
        long sum = before + matched + carry;
        carry = (matched | before & ~sum) >>> 63;
        row[word] = sum | before & ~matched;
        // Rows are not padded, so a word may straddle two of the table's.
        up[first + word] |= ~row[word] << cell;
        up[first + word + 1] |= ~row[word] >>> 1 >>> ~cell;
      }
    }
    int length = 0;
    for (long word : row) {
      length += Long.bitCount(~word);
    }
    common = new byte[length];
    walkBack(a, b, up);
  }

  private static int words(long bits) {
    return (int) (bits + 63 >>> 6);
  }

  /// For each byte value in `a`, a bit vector of its positions in `b`.
  private static long[][] positions(Slice a, Slice b) {
    long[][] positions = new long[256][];
    for (int i = 0; i < a.length(); i++) {
      if (positions[a.at(i) & 0xff] == null) {
        positions[a.at(i) & 0xff] = new long[words(b.length())];
      }
    }
    for (int j = 0; j < b.length(); j++) {
      long[] equal = positions[b.at(j) & 0xff];
      if (equal != null) {
        equal[j >>> 6] |= 1L << j;
      }
    }
    return positions;
  }

  private void walkBack(Slice a, Slice b, long[] up) {
    int left = common.length;
    int run = 0;
    int i = a.length();
    int j = b.length();
    while (i > 0 && j > 0) {
      if (a.at(i - 1) == b.at(j - 1)) {
        common[--left] = a.at(i - 1);
        i--;
        j--;
        run++;
        continue;
      }
      end(i, j, run);
      run = 0;
      long cell = (i - 1L) * b.length() + j - 1;
      if ((up[(int) (cell >>> 6)] & 1L << cell) != 0) {
        i--;
      } else {
        j--;
      }
    }
    end(i, j, run);
  }

  private void end(int i, int j, int run) {
    if (run > 0) {
      matches.add(new Match(i, j, run));
    }
  }

  /// The subsequence.
  byte[] bytes() {
    return common;
  }

  int length() {
    return common.length;
  }

  /// Its pieces, the last one first.
  List<Match> matches() {
    return matches;
  }
}
