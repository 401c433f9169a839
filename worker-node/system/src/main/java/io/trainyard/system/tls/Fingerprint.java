package io.trainyard.system.tls;

import io.trainyard.system.file.Digests;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.util.Arrays;
import java.util.Base64;

/** Hashes of 128 bits, as texts of 22 characters. */
public final class Fingerprint {
  private static final int BYTES = 16;

  private Fingerprint() {}

  public static String of(Certificate certificate) throws CertificateEncodingException {
    return of(certificate.getEncoded());
  }

  public static String of(byte[] bytes) {
    byte[] hash = Digests.sha256().digest(bytes);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(Arrays.copyOf(hash, BYTES));
  }
}
