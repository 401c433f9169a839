package io.trainyard.data.kind;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.nio.file.Path;

/** What the reader of pictures asks about an archive that may have boxes for object detection. */
public interface BoxArchives extends DataReader {
  /** Returns whether the boxes are more likely the labels than the names of the files are. */
  boolean outweighNames(UntrustedZipFile zip, Path scratch) throws IOException;

  /**
   * Reads the boxes of pictures that were refused because nothing gives them another label. Throws
   * that refusal if there are none, or if the user asked for another label.
   */
  ParsedDataset readInstead(Upload upload, TrainyardException refusal) throws IOException;
}
