package dev.rediscover.raft;

import java.util.Locale;

/// Cuts groups in two, and shows which part goes on.
final class MajorityShow {
  private MajorityShow() {}

  public static void main(String[] arguments) {
    System.out.println("members   split into   who has a quorum");
    for (int count = 2; count <= 5; count++) {
      Members members = Members.first(count);
      for (int left = count / 2; left >= 0; left--) {
        int right = count - left;
        String goesOn = "neither side";
        if (left >= members.majority() || right >= members.majority()) {
          goesOn = "the side with " + Math.max(left, right);
        }
        System.out.printf(Locale.ROOT, "%5d%9d + %d      %s%n", count, left, right, goesOn);
      }
    }
  }
}
