package io.trainyard.store.blob;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;

/** The bytes that are stored for a blob do not match its id. */
public final class CorruptBlobException extends TrainyardException {
  private final String blobId;

  public CorruptBlobException(String blobId, String what) {
    super(ErrorCode.INTERNAL, "Blob %s is damaged: %s.".formatted(blobId, what));
    this.blobId = blobId;
  }

  public String blobId() {
    return blobId;
  }
}
