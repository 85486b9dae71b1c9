package dev.rediscover.grader.referee;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Signs the messages of one run, and knows its own signature again.
///
/// A message's signature covers its number, so none can be left out, repeated or invented by whoever can
/// write to the pipe; and it gives the secret away to nobody who can read from it.
///
/// Thread: one at a time. Each end of the pipe has one, with the same secret.
public final class Seal {
  /// How many bytes a secret has.
  public static final int SECRET_BYTES = 32;

  private static final int SIGNATURE_BYTES = 32;
  private static final int MESSAGE_MAX = 1 << 20;

  private final Mac mac;
  private long number;

  /// A seal for one run.
  public Seal(byte[] secret) {
    try {
      mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(secret, "HmacSHA256"));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has HmacSHA256", e);
    }
  }

  private byte[] signature(byte[] message) {
    for (int i = Long.BYTES - 1; i >= 0; i--) {
      mac.update((byte) (number >>> 8 * i));
    }
    number++;
    return mac.doFinal(message);
  }

  /// Writes a message with its signature.
  public void write(DataOutputStream out, byte[] message) throws IOException {
    out.writeInt(message.length);
    out.write(message);
    out.write(signature(message));
    out.flush();
  }

  /// Reads the next message.
  ///
  /// @throws Broken if it is not signed with this secret
  /// @throws IOException if the stream ends
  public byte[] read(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > MESSAGE_MAX) {
      throw new Broken();
    }
    byte[] message = new byte[length];
    in.readFully(message);
    byte[] signature = new byte[SIGNATURE_BYTES];
    in.readFully(signature);
    if (!MessageDigest.isEqual(signature, signature(message))) {
      throw new Broken();
    }
    return message;
  }

  /// Somebody else wrote into the pipe.
  public static final class Broken extends IOException {
    private static final long serialVersionUID = 1;

    Broken() {
      super("the result channel was tampered with");
    }
  }
}
