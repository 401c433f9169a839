package io.trainyard.data.kind;

import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;

/** Reads one form of upload. {@code DataKinds} lists the readers in the order of asking. */
public interface DataReader {
  /** Returns whether an upload is for this reader, given that no earlier one has recognised it. */
  boolean recognises(Upload upload) throws IOException;

  /** Stages the items; throws INVALID_DATASET if the upload is rejected as a whole. */
  ParsedDataset read(Upload upload) throws IOException;
}
