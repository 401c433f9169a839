package io.trainyard.node.weights;

import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.store.blob.BlobContent;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/** The files of encoders that the cluster has. Blocking; thread-safe. */
public interface WeightsStore {
  /** Returns false also if the stored file is damaged beyond repair. */
  boolean has(WeightsFile file);

  /** Returns the stored file, unverified, if it is on this computer and so needs no copy. */
  default Optional<Path> inPlace(WeightsFile file) {
    return Optional.empty();
  }

  /** Notes that a user has uploaded this file, so that it may be impossible to fetch again. */
  default void markUploaded(WeightsFile file) {}

  /** Writes a file and verifies it; returns false, with nothing written, if it is not stored. */
  boolean copyTo(WeightsFile file, OutputStream out) throws IOException;

  /** Stores a file, of which only a few parts are in memory at a time. */
  void put(WeightsFile file, BlobContent content) throws IOException;

  /** Stores a local file. {@code progress} receives roughly how many bytes are done. */
  default void put(WeightsFile file, Path content, LongConsumer progress) throws IOException {
    AtomicLong read = new AtomicLong();
    put(
        file,
        out -> {
          try (InputStream in = Files.newInputStream(content)) {
            byte[] buffer = new byte[1 << 16];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
              out.write(buffer, 0, count);
              // The first pass only computes the hash.
              progress.accept(Math.max(0, read.addAndGet(count) - file.bytes()));
            }
          }
        });
  }
}
