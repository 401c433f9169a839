package io.trainyard.node.dataset.upload;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.node.dataset.stored.NoteCodes;
import io.trainyard.node.dataset.upload.StagingDirectories.StagingDirectory;
import io.trainyard.node.service.DatasetUpload;
import java.io.IOException;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An upload that waits to be published. Immutable. */
public record PendingUpload(
    String id, Instant stagedAt, Instant expiresAt, UploadFiles files, UploadItems items) {
  private static final Logger LOG = LoggerFactory.getLogger(PendingUpload.class);

  /**
   * The uploaded files.
   *
   * @param upload the name of the future dataset, the files, and the options for reading them
   * @param hashes identifies the content of the files
   */
  record UploadFiles(DatasetUpload upload, String hashes, StagingDirectory directory) {
    String digest() {
      return UploadDigest.of(hashes, upload.options());
    }

    UploadFiles with(DatasetUpload changed) {
      return new UploadFiles(changed, hashes, directory);
    }
  }

  /** The items that were read from the files, in a directory inside that of the files. */
  public record UploadItems(
      ParsedDataset dataset, UploadPreview preview, StagingDirectory directory) {

    void close() {
      closeQuietly(dataset);
      directory.close();
    }
  }

  static void closeQuietly(ParsedDataset dataset) {
    try {
      dataset.close();
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("The files of a staged upload could not be closed");
    }
  }

  StagedUpload view() {
    return new StagedUpload(
        "staged",
        id,
        files.upload().name(),
        stagedAt,
        expiresAt,
        items.preview(),
        files.upload().submittedBy());
  }

  boolean resultsFrom(String digest, String name) {
    return files.upload().name().equals(name) && files.digest().equals(digest);
  }

  /** Returns whether pictures were left out that can be read once a converter is installed. */
  boolean lacksConverter() {
    return items.dataset().firstFaults().stream()
        .anyMatch(fault -> NoteCodes.isCauseOf(ImportNote.FAULT_NO_CONVERTER, fault));
  }

  /** Identifies the dataset; one that lacks unconverted pictures differs from a full one. */
  String sourceDigest() {
    return files.digest() + (lacksConverter() ? "/unconverted" : "");
  }

  PendingUpload expiringAt(Instant time) {
    return new PendingUpload(id, stagedAt, time, files, items);
  }

  PendingUpload with(UploadFiles newFiles, UploadItems newItems) {
    return new PendingUpload(id, stagedAt, expiresAt, newFiles, newItems);
  }

  /** Deletes the files and the items. */
  void close() {
    closeQuietly(items.dataset());
    files.directory().close();
  }
}
