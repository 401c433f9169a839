package io.trainyard.node.master.predict;

import io.trainyard.contract.model.Prediction.Stage;
import io.trainyard.engine.checkpoint.CheckpointFile;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.PredictingModel;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.node.cache.StoredFiles;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Loads models and checkpoints from the blob store through a temporary file, so that only the
 * parameters use memory. Blocking; safe for use by any thread.
 */
public record StoredModelLoader(StoredFiles blobs) {
  /** A checkpoint contains three numbers of 4 bytes for each parameter; some have four. */
  private static final long BYTES_PER_PARAMETER = 12;

  private static final long MAX_BYTES_PER_PARAMETER = 16;

  /** The room for the description of classes and columns. */
  private static final long OTHER_BYTES = 32 << 20;

  /** Larger files are not even copied. */
  static final long MAX_BYTES = ModelCache.MAX_PARAMETERS * MAX_BYTES_PER_PARAMETER + OTHER_BYTES;

  /**
   * Loads a model; empty if its file does not exist any more.
   *
   * @param makeRoom is told the number of parameters before they take memory
   */
  Optional<PredictingModel> load(ModelFileReference reference, LongConsumer makeRoom)
      throws IOException {
    if (reference.bytes() > MAX_BYTES) {
      throw TrainedModel.tooLargeForPrediction();
    }
    return blobs.withCopy(reference.blobId(), copy -> read(reference, copy, makeRoom));
  }

  private static PredictingModel read(
      ModelFileReference reference, Path file, LongConsumer makeRoom) throws IOException {
    if (reference.stage() == Stage.FINAL) {
      makeRoom.accept(ModelFile.readProvenance(file).totalParameterCount());
      return ModelFile.readToServe(file);
    }
    makeRoom.accept(reference.bytes() / BYTES_PER_PARAMETER);
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      return CheckpointFile.readForPrediction(in, Files.size(file));
    }
  }
}
