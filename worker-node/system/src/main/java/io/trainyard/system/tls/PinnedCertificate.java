package io.trainyard.system.tls;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts one certificate, which it knows by its fingerprint. Its names and dates do not matter, so
 * the cluster can have any address, and a computer a wrong clock.
 */
public final class PinnedCertificate extends X509ExtendedTrustManager {
  /** Few are kept, because only the latest sessions are resumed, and each ping makes a new one. */
  private static final int MAX_SESSIONS = 32;

  private final String fingerprint;

  public PinnedCertificate(String fingerprint) {
    this.fingerprint = fingerprint;
  }

  public static SSLSocketFactory socketsFor(String fingerprint) {
    try {
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      context.init(null, new TrustManager[] {new PinnedCertificate(fingerprint)}, null);
      context.getClientSessionContext().setSessionCacheSize(MAX_SESSIONS);
      return context.getSocketFactory();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has TLS 1.3", e);
    }
  }

  private void check(X509Certificate[] chain) throws CertificateException {
    if (!Fingerprint.of(chain[0]).equals(fingerprint)) {
      throw new CertificateException("another certificate than that in the token");
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    check(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    check(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    throw new CertificateException("clients have no certificates");
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    throw new CertificateException("clients have no certificates");
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw new CertificateException("clients have no certificates");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
