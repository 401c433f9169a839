package io.trainyard.node.http.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.system.file.OwnerOnly;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;

/** The access token that clients must send. It never appears in logs or responses. Immutable. */
public final class ServerAccessToken {
  private static final int RANDOM_BYTES = 32;
  private static final int MIN_LENGTH = 16;

  private final byte[] secret;

  private ServerAccessToken(String secret) {
    this.secret = secret.getBytes(UTF_8);
  }

  /**
   * Reads the token file. If it does not exist, creates it with a random token, together with a
   * header file for curl. Only the owner can read the files.
   */
  public static ServerAccessToken readOrCreate(Path file, Path headerFile) throws IOException {
    if (Files.notExists(file)) {
      create(file, headerFile);
    }
    String secret = Files.readString(file, UTF_8).strip();
    if (secret.length() < MIN_LENGTH || !secret.matches("[\\x21-\\x7e]+")) {
      throw new IOException(
          "it must contain one line of at least " + MIN_LENGTH + " printable characters");
    }
    return new ServerAccessToken(secret);
  }

  /** Compares a token with this one in constant time. */
  boolean matches(String token) {
    return MessageDigest.isEqual(token.getBytes(UTF_8), secret);
  }

  private static void create(Path file, Path headerFile) throws IOException {
    byte[] random = new byte[RANDOM_BYTES];
    new SecureRandom().nextBytes(random);
    String secret = Base64.getUrlEncoder().withoutPadding().encodeToString(random);
    if (writeOwnerOnly(file, secret + "\n")) {
      PatientFiles.delete(headerFile);
      writeOwnerOnly(headerFile, "Authorization: " + TokenCheck.SCHEME + secret + "\n");
    }
  }

  /** Creates the file atomically; false if another process has already created it. */
  private static boolean writeOwnerOnly(Path file, String text) throws IOException {
    Path folder = file.toAbsolutePath().getParent();
    Files.createDirectories(folder);
    Path draft = Files.createTempFile(folder, ".secret", null);
    try {
      OwnerOnly.restrict(draft);
      Files.writeString(draft, text);
      Files.createLink(file, draft);
      return true;
    } catch (FileAlreadyExistsException e) {
      return false;
    } finally {
      PatientFiles.delete(draft);
    }
  }

  @Override
  public String toString() {
    return "AccessToken[hidden]";
  }
}
