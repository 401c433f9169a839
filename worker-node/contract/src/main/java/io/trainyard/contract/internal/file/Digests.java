package io.trainyard.contract.internal.file;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Creates the message digests that every Java has, so that callers need no checked exception. */
public final class Digests {
  private Digests() {}

  public static MessageDigest sha256() {
    return of("SHA-256");
  }

  public static MessageDigest of(String algorithm) {
    try {
      return MessageDigest.getInstance(algorithm);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this Java has no " + algorithm, e);
    }
  }
}
