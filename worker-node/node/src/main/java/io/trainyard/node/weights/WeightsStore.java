package io.trainyard.node.weights;

import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.node.store.BlobContent;
import java.io.IOException;
import java.io.OutputStream;

/** The files of encoders that the cluster has. Blocking; thread-safe. */
public interface WeightsStore {
  /** False also if the stored file is damaged beyond repair. */
  boolean has(WeightsFile file);

  /** Writes a file and verifies it; returns false, with nothing written, if it is not stored. */
  boolean copyTo(WeightsFile file, OutputStream out) throws IOException;

  /** Stores a file, of which only a few parts are in memory at a time. */
  void put(WeightsFile file, BlobContent content) throws IOException;
}
