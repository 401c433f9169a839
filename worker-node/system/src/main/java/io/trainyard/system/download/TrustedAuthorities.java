package io.trainyard.system.download;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Security;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import okhttp3.OkHttpClient;

/**
 * The certificate authorities that downloads trust: those of Java, of the operating system, and of
 * the file in SSL_CERT_FILE. A company adds its own to the system, which most Javas do not read.
 * .mvn/CompanyNetwork.java does the same for the build.
 */
record TrustedAuthorities(Map<String, String> environment, List<Path> systemFiles) {
  private static final String VARIABLE = "SSL_CERT_FILE";

  /** The certificate files of Debian, Red Hat and SUSE. */
  private static final List<Path> LINUX_FILES =
      List.of(
          Path.of("/etc/ssl/certs/ca-certificates.crt"),
          Path.of("/etc/pki/tls/certs/ca-bundle.crt"),
          Path.of("/etc/ssl/ca-bundle.pem"));

  private static final List<String> SYSTEM_STORES = List.of("Windows-ROOT", "KeychainStore");

  static TrustedAuthorities of(Map<String, String> environment) {
    return new TrustedAuthorities(Map.copyOf(environment), LINUX_FILES);
  }

  /** Makes the client trust these authorities. */
  void addTo(OkHttpClient.Builder client) throws DownloadException {
    try {
      KeyStore all = KeyStore.getInstance("JKS");
      all.load(null, null);
      for (Certificate authority : all()) {
        all.setCertificateEntry("authority-" + all.size(), authority);
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(all);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      client.sslSocketFactory(
          context.getSocketFactory(), (X509TrustManager) trust.getTrustManagers()[0]);
    } catch (DownloadException e) {
      throw e;
    } catch (IOException | GeneralSecurityException e) {
      throw new DownloadException(
          DownloadException.Kind.FINAL,
          "the certificates of this computer cannot be read (" + e.getMessage() + ")",
          e);
    }
  }

  List<Certificate> all() throws IOException, GeneralSecurityException {
    TrustManagerFactory ofJava = TrustManagerFactory.getInstance("PKIX");
    ofJava.init((KeyStore) null);
    List<Certificate> all =
        new ArrayList<>(
            List.of(((X509TrustManager) ofJava.getTrustManagers()[0]).getAcceptedIssuers()));
    all.addAll(named());
    try {
      addOfSystem(all);
    } catch (IOException | GeneralSecurityException e) {
      System.getLogger(getClass().getName())
          .log(System.Logger.Level.WARNING, "The system's certificates cannot be read: " + e);
    }
    return all;
  }

  private void addOfSystem(List<Certificate> all) throws IOException, GeneralSecurityException {
    Optional<Path> file = systemFiles.stream().filter(Files::isReadable).findFirst();
    if (file.isPresent()) {
      all.addAll(read(file.get()));
    }
    for (String type : SYSTEM_STORES) {
      if (Security.getProviders("KeyStore." + type) != null) {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        for (String alias : Collections.list(store.aliases())) {
          if (store.isCertificateEntry(alias)) {
            all.add(store.getCertificate(alias));
          }
        }
      }
    }
  }

  private Collection<? extends Certificate> named() throws DownloadException {
    String file = environment.getOrDefault(VARIABLE, "");
    try {
      return file.isBlank() ? List.of() : read(Path.of(file));
    } catch (IOException | CertificateException | InvalidPathException e) {
      throw new DownloadException(
          DownloadException.Kind.FINAL,
          VARIABLE + " names " + file + ", which is not a readable file of certificates",
          e);
    }
  }

  private static Collection<? extends Certificate> read(Path file)
      throws IOException, CertificateException {
    try (InputStream in = Files.newInputStream(file)) {
      var certificates = CertificateFactory.getInstance("X.509").generateCertificates(in);
      if (certificates.isEmpty()) {
        throw new CertificateException(file + " is empty");
      }
      return certificates;
    }
  }
}
