package io.trainyard.data.picture.file;

import io.trainyard.contract.dataset.ImportNote;
import javax.imageio.ImageReader;
import javax.imageio.event.IIOReadWarningListener;

/**
 * Notices JPEGs that are cut off. Java's decoder fills the missing part with grey and only warns
 * about it.
 */
final class JpegDamage implements IIOReadWarningListener {
  private boolean found;

  @Override
  public void warningOccurred(ImageReader source, String warning) {
    found |= warning.contains("premature end of data segment");
  }

  void check() throws UnreadablePictureException {
    if (found) {
      throw new UnreadablePictureException(ImportNote.FAULT_CUT_OFF.sentence());
    }
  }
}
