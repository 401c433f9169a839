package io.trainyard.node.dataset.upload;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.service.DatasetUpload.Content;
import io.trainyard.node.service.UploadedFile;
import io.trainyard.system.file.Digests;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Identifies repeated uploads by the hashes of their files and by their options. */
public final class UploadDigest {
  // The number is the version of the reader. Increase it if the reader prepares the same files in
  // another way than before: they are then read again, and become another dataset.
  private static final String IDX = "upload/3/";
  private static final String TABLE = "csv/13/";
  private static final String PICTURES = "pictures/10/";

  private UploadDigest() {}

  /** Throws INVALID_DATASET if a file cannot be read. */
  public static String of(DatasetUpload upload) {
    return of(ofFiles(upload.content()), upload.options());
  }

  static String of(String hashes, UploadOptions options) {
    return options.equals(UploadOptions.NONE) ? hashes : hashes + "/" + Json.text(options.fields());
  }

  /** Whether two digests stand for the same files and options, but for different readers. */
  public static boolean isOtherReading(String digest, String other) {
    return !digest.equals(other) && withoutVersion(digest).equals(withoutVersion(other));
  }

  private static String withoutVersion(String digest) {
    return digest.replaceFirst("/\\d+", "");
  }

  /** Returns the hashes of the files. Throws INVALID_DATASET if a file cannot be read. */
  static String ofFiles(Content content) {
    try {
      return files(content);
    } catch (IOException e) {
      throw new TrainyardException(
          ErrorCode.INVALID_DATASET, "The files cannot be read: " + e.getMessage(), e);
    }
  }

  private static String files(Content content) throws IOException {
    if (content instanceof Content.Idx idx) {
      return IDX
          + String.join(
              "/",
              sha256(idx.trainImages()),
              sha256(idx.trainLabels()),
              sha256(idx.testImages()),
              sha256(idx.testLabels()));
    }
    if (content instanceof Content.Csv csv) {
      return TABLE + sha256(csv.table()) + "/" + sha256(csv.test());
    }
    Content.Pictures pictures = (Content.Pictures) content;
    return PICTURES + sha256(pictures.archive()) + "/" + sha256(pictures.test());
  }

  private static String sha256(@Nullable UploadedFile file) throws IOException {
    return sha256(file == null ? null : file.path());
  }

  private static String sha256(@Nullable Path file) throws IOException {
    return file == null ? "none" : Digests.sha256OfFile(file);
  }
}
