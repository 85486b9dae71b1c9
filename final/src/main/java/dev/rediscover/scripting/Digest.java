package dev.rediscover.scripting;

import dev.rediscover.bytes.Slice;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// SHA-1 in hexadecimal digits: the name of a script.
///
/// Thread: any.
public final class Digest {
  private static final HexFormat HEX = HexFormat.of();

  private Digest() {}

  static String of(Slice bytes) {
    MessageDigest sha1 = sha1();
    sha1.update(bytes.array(), bytes.offset(), bytes.length());
    return HEX.formatHex(sha1.digest());
  }

  public static MessageDigest sha1() {
    try {
      return MessageDigest.getInstance("SHA-1");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
