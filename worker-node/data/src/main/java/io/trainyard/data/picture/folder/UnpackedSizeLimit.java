package io.trainyard.data.picture.folder;

import io.trainyard.contract.model.PictureUse;
import io.trainyard.data.picture.file.PictureDecoder;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits how much an archive may unpack to, as a multiple of its own size that no collection of PNG
 * and JPEG files reaches. So a zip bomb costs no more than a large upload. Thread-safe.
 */
public final class UnpackedSizeLimit implements PictureDecoder.HeaderCheck {
  static final int MAX_FILE_BYTES = PictureUse.MAX_STORED_FILE_BYTES;

  private static final long FREE_BYTES = 64L << 20;
  private static final int BYTES_PER_BYTE = 20;
  private static final long FREE_PIXELS = 1_000_000_000;
  private static final int PIXELS_PER_BYTE = 500;

  private final DatasetFile archive;
  private final AtomicLong bytes;
  private final AtomicLong pixels;

  public UnpackedSizeLimit(DatasetFile archive, long archiveBytes) {
    this.archive = archive;
    this.bytes = new AtomicLong(FREE_BYTES + BYTES_PER_BYTE * archiveBytes);
    this.pixels = new AtomicLong(FREE_PIXELS + PIXELS_PER_BYTE * archiveBytes);
  }

  /**
   * Unpacks an entry into an array of the size that the archive declares.
   *
   * @param again whether it was counted before
   * @throws UnreadablePictureException if it has more than {@value #MAX_FILE_BYTES} bytes, or
   *     another size than declared
   */
  public byte[] unpack(InputStream entry, long declaredBytes, boolean again)
      throws IOException, UnreadablePictureException {
    if (declaredBytes > MAX_FILE_BYTES) {
      throw new UnreadablePictureException(
          "is larger than " + (MAX_FILE_BYTES >> 20) + " MB unpacked");
    }
    if (!again && bytes.addAndGet(-declaredBytes) < 0) {
      throw bomb();
    }
    byte[] file = new byte[(int) Math.max(0, declaredBytes)];
    if (entry.readNBytes(file, 0, file.length) < file.length || entry.read() >= 0) {
      throw new UnreadablePictureException("has another size than the archive says");
    }
    return file;
  }

  @Override
  public void check(PictureDecoder.Header header) {
    if (pixels.addAndGet(-header.pixels()) < 0) {
      throw bomb();
    }
  }

  private RuntimeException bomb() {
    return DatasetErrors.invalidFile(
        "%s unpacks to far more data than pictures do: over %s times its size, or over %s pixels per byte."
            .formatted(archive.name(), BYTES_PER_BYTE, PIXELS_PER_BYTE));
  }
}
