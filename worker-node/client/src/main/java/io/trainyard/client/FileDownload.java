package io.trainyard.client;

import io.trainyard.client.http.Call;
import io.trainyard.client.http.Calls;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.file.Digests;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.UUID;
import okhttp3.Headers;
import okhttp3.Response;

/**
 * Downloads a file. The data first goes to a temporary file in the destination's folder, which gets
 * the destination's name after the check has passed.
 */
record FileDownload(Calls calls, Call call, Check check, TransferProgress progress) {
  private static final int BUFFER = 64 * 1024;

  /** Checks a complete download before it gets its final name. */
  @FunctionalInterface
  interface Check {
    /** Throws if the file is not valid. */
    void check(Path file, String sha256) throws IOException;

    /** Fails with the sentence unless the file has this SHA-256. */
    static Check hashIs(String expected, String sentence) {
      return (file, sha256) -> {
        if (!sha256.equals(expected)) {
          throw new TrainyardException(ErrorCode.INTERNAL, sentence + "; please try again.");
        }
      };
    }
  }

  /** Saves the file and returns the headers of the answer. */
  Headers saveTo(Path destination) {
    try (Response answer = calls.open(call)) {
      store(
          answer.body().byteStream(), answer.body().contentLength(), destination.toAbsolutePath());
      return answer.headers();
    } catch (IOException e) {
      throw new TrainyardException(
          ErrorCode.INTERNAL,
          "The file could not be saved to " + destination + ": " + e.getMessage() + ".",
          e);
    }
  }

  private void store(InputStream body, long total, Path destination) throws IOException {
    Path folder = destination.getParent();
    if (folder == null || !Files.isDirectory(folder)) {
      throw new IOException("there is no folder " + folder);
    }
    // Files.createTempFile would create a file that only its owner can read, even after the move.
    Path part =
        Files.createFile(
            folder.resolve("." + destination.getFileName() + UUID.randomUUID() + ".part"));
    try {
      check.check(part, copy(body, total, part));
      move(part, destination);
    } finally {
      PatientFiles.delete(part);
    }
  }

  private String copy(InputStream body, long total, Path part) throws IOException {
    MessageDigest digest = Digests.sha256();
    byte[] buffer = new byte[BUFFER];
    long done = 0;
    try (OutputStream out = Files.newOutputStream(part)) {
      for (int read = body.read(buffer); read >= 0; read = body.read(buffer)) {
        out.write(buffer, 0, read);
        digest.update(buffer, 0, read);
        done += read;
        progress.moved(done, total);
      }
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  private static void move(Path part, Path destination) throws IOException {
    try {
      PatientFiles.move(
          part, destination, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (AtomicMoveNotSupportedException e) {
      PatientFiles.move(part, destination, StandardCopyOption.REPLACE_EXISTING);
    }
  }
}
