package io.trainyard.localcluster.certificate;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.PrivateFolder;
import io.trainyard.localcluster.install.CurrentJava;
import io.trainyard.system.file.PatientFiles;
import io.trainyard.system.tls.Fingerprint;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;

/**
 * The key and the self-signed certificate of a cluster, in two PKCS 12 files. They have no validity
 * period that matters: whoever trusts the certificate knows exactly this one.
 *
 * @param keyStore the key with its certificate
 * @param trustStore the certificate alone
 */
public record ClusterCertificate(Path keyStore, Path trustStore) {
  private static final String FOLDER = "certificate";
  private static final String ALIAS = "trainyard";
  private static final String TYPE = "PKCS12";
  private static final String DAYS = "36500";

  public static ClusterCertificate of(LocalClusterFolder folder) throws IOException {
    return in(folder.root().resolve(FOLDER), folder.passwordFile());
  }

  /** Lets invitations stay valid when the data moves. The password opens the certificate. */
  public static void copySharing(LocalClusterFolder from, LocalClusterFolder to)
      throws IOException {
    if (Files.exists(from.sharedClusterFile())) {
      ClusterCertificate own = of(from);
      PrivateFolder.create(to.root().resolve(FOLDER));

      for (Path file : List.of(from.passwordFile(), own.keyStore, own.trustStore)) {
        Files.copy(file, to.root().resolve(from.root().relativize(file)));
      }
      Files.copy(from.sharedClusterFile(), to.sharedClusterFile());
    }
  }

  public static void delete(LocalClusterFolder folder) throws IOException {
    PatientFiles.deleteTree(folder.root().resolve(FOLDER));
  }

  /**
   * Returns the certificate in this folder. Creates it if there is none, which takes a second.
   *
   * @param passwordFile the file with the password of both stores
   */
  public static ClusterCertificate in(Path folder, Path passwordFile) throws IOException {
    ClusterCertificate certificate =
        new ClusterCertificate(folder.resolve("key.p12"), folder.resolve("trusted.p12"));
    if (!Files.exists(certificate.keyStore)) {
      PrivateFolder.create(folder);
      certificate.create(passwordFile);
    }
    return certificate;
  }

  /** Returns the fingerprint by which other computers recognise the cluster. */
  public String fingerprint(String password) throws IOException {
    try {
      return Fingerprint.of(
          KeyStore.getInstance(keyStore.toFile(), password.toCharArray()).getCertificate(ALIAS));
    } catch (GeneralSecurityException e) {
      throw new IOException("The certificate " + keyStore + " cannot be read", e);
    }
  }

  /** Returns a secret that only those have who can read the key, and no other computer. */
  public static String proofOfKey(Path keyStore) throws IOException {
    return Fingerprint.of(Files.readAllBytes(keyStore));
  }

  private void create(Path passwordFile) throws IOException {
    Path part = keyStore.resolveSibling("key.part");
    PatientFiles.delete(part);
    generate(part, passwordFile);
    char[] password = Files.readString(passwordFile, UTF_8).strip().toCharArray();
    try (OutputStream out = Files.newOutputStream(trustStore)) {
      KeyStore trusted = KeyStore.getInstance(TYPE);
      trusted.load(null, password);
      trusted.setCertificateEntry(
          ALIAS, KeyStore.getInstance(part.toFile(), password).getCertificate(ALIAS));
      trusted.store(out, password);
    } catch (GeneralSecurityException e) {
      throw new IOException("The certificate " + trustStore + " cannot be written", e);
    }
    PatientFiles.move(part, keyStore, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Runs keytool, because Java has no public method that creates a certificate. */
  private static void generate(Path file, Path passwordFile) throws IOException {

    List<String> command =
        List.of(
            CurrentJava.path().resolveSibling("keytool").toString(),
            // The tool ends before the optimising compiler would pay off.
            "-J-XX:TieredStopAtLevel=1",
            "-J-XX:+UseSerialGC",
            "-genkeypair",
            "-alias",
            ALIAS,
            "-keyalg",
            "EC",
            "-groupname",
            "secp256r1",
            "-dname",
            "CN=" + ALIAS,
            "-validity",
            DAYS,
            "-storetype",
            TYPE,
            "-keystore",
            file.toString(),
            "-storepass:file",
            passwordFile.toString());
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    if (process.onExit().join().exitValue() != 0) {
      throw new LocalClusterException("The cluster's certificate could not be created: " + output);
    }
  }
}
