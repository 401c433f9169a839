package io.trainyard.node.worker.training;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.checkpoint.CheckpointFile;
import io.trainyard.engine.checkpoint.InvalidCheckpointException;
import io.trainyard.engine.checkpoint.TrainingCheckpoint;
import io.trainyard.engine.model.InvalidModelException;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.TrainingSnapshot;
import io.trainyard.node.cache.StoredFiles;
import io.trainyard.node.worker.AttemptSpec;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.blob.CorruptBlobException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the state from which an attempt starts: the run's newest valid checkpoint, else the
 * checkpoint or model that the run was submitted with, else a new network. It reads the blob store
 * directly, without the cache. It blocks, and throws if the store is unavailable. Thread-safe.
 *
 * @param original the id of the dataset of which the run's is an imported copy, or null
 */
record StartingStateFinder(BlobStore blobs, @Nullable String original) {
  private static final Logger LOG = LoggerFactory.getLogger(StartingStateFinder.class);

  /**
   * @param submitted describes the run as it was submitted
   * @throws UnusableStartingStateException if the checkpoint or model that the run was submitted
   *     with cannot be used; starting with a new network instead would be a different run
   */
  StartingState find(AttemptSpec attemptSpec, ModelProvenance submitted) {
    for (Checkpoint saved : attemptSpec.checkpoints()) {
      try {
        TrainingCheckpoint checkpoint = readCheckpoint(saved);
        checkpoint.checkFits(attemptSpec.runId(), submitted);
        if (checkpoint.iteration() != saved.iteration()) {
          throw new InvalidCheckpointException("has another iteration than the journal says");
        }
        return StartingState.resumed(checkpoint.state());
      } catch (InvalidCheckpointException | CorruptBlobException e) {
        LOG.atWarn()
            .addKeyValue("runId", attemptSpec.runId())
            .addKeyValue("attempt", attemptSpec.attempt())
            .log("skipped the checkpoint of iteration {}: {}", saved.iteration(), e.getMessage());
      }
    }
    Checkpoint start = attemptSpec.startFrom();
    if (start == null) {
      return StartingState.newNetwork();
    }
    try {
      return fromOtherRun(start, attemptSpec.continuedEpoch(), submitted);
    } catch (InvalidCheckpointException | InvalidModelException | CorruptBlobException e) {
      throw new UnusableStartingStateException(e);
    }
  }

  private StartingState fromOtherRun(
      Checkpoint start, @Nullable Integer continuedEpoch, ModelProvenance submitted) {
    boolean model =
        blobs.find(start.blobId()).map(blob -> blob.kind() == BlobKind.MODEL).orElse(false);
    if (model) {
      NetworkState network = readModel(start.blobId(), submitted);
      // A model file counts all epochs of its run, also those after the best one.
      int keptEpoch = Objects.requireNonNullElse(continuedEpoch, network.epoch());
      return StartingState.continued(TrainingSnapshot.ofTrainedNetwork(network, keptEpoch));
    }
    TrainingCheckpoint checkpoint = readCheckpoint(start);
    requireSameEncoder(checkpoint.provenance(), submitted);
    requireSameFolds(checkpoint.provenance(), submitted);
    // At the end of an epoch only the networks are used, so other hyperparameters are allowed.
    if (checkpoint.state().progress().epoch().iterations() > 0) {
      checkpoint.checkFits(checkpoint.runId(), onDatasetOf(checkpoint.provenance(), submitted));
    }
    return StartingState.continued(checkpoint.state().forNewTraining());
  }

  /** An imported network has learned from the original, which has the same items as its copy. */
  private ModelProvenance onDatasetOf(ModelProvenance start, ModelProvenance run) {
    return start.datasetId().equals(original)
        ? ModelProvenance.untrained(
            run.model(),
            start.datasetId(),
            run.synthetic(),
            run.itemShape(),
            run.labels(),
            run.hyperparameters(),
            run.preparation())
        : run;
  }

  /** Comparing layouts is not enough, because two encoders can have the same embedding size. */
  private static void requireSameEncoder(ModelProvenance start, ModelProvenance submitted) {
    if (!Encoder.of(start.hyperparameters()).equals(Encoder.of(submitted.hyperparameters()))) {
      throw new InvalidCheckpointException("has learned with another encoder than the run's");
    }
  }

  /**
   * With other folds, the networks would already have been trained on the items that are now held
   * out.
   */
  private void requireSameFolds(ModelProvenance start, ModelProvenance submitted) {
    int folds = submitted.hyperparameters().folds();
    boolean sameItems =
        start.datasetId().equals(onDatasetOf(start, submitted).datasetId())
            && start.hyperparameters().seed() == submitted.hyperparameters().seed();
    if (start.networkCount() != folds || (folds > 1 && !sameItems)) {
      throw new InvalidCheckpointException("has learned with other folds than the run's");
    }
  }

  /**
   * Joins the parameters of all folds. The file of a model with several networks has no optimizer
   * state.
   */
  private static NetworkState readFolds(Path file, ModelProvenance model) throws IOException {
    List<FloatArray> parameters = new ArrayList<>();
    for (int fold = 0; fold < model.networkCount(); fold++) {
      parameters.add(ModelFile.readState(file, fold).parameters());
    }
    return new NetworkState(
        FloatArray.joined(parameters), FloatArray.zeros(0), model.iterations(), model.epochs());
  }

  private NetworkState readModel(String id, ModelProvenance submitted) {
    StoredFiles reader = blobs::copyTo;
    try {
      return reader.withCopy(id, file -> readModel(file, submitted)).orElseThrow(() -> missing(id));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private NetworkState readModel(Path file, ModelProvenance submitted) throws IOException {
    ModelProvenance model = ModelFile.check(file);
    requireSameEncoder(model, submitted);
    requireSameFolds(model, submitted);
    if (!model.layout().hasSameNetworkAs(submitted.layout())) {
      throw new InvalidCheckpointException("is a model with another network than the run's");
    }
    return model.networkCount() == 1 ? ModelFile.readState(file, 0) : readFolds(file, model);
  }

  /** Reads while the bytes arrive, because a large checkpoint does not fit into the heap. */
  private TrainingCheckpoint readCheckpoint(Checkpoint saved) {
    String id = saved.blobId();
    try (InputStream in =
        new BufferedInputStream(blobs.open(id).orElseThrow(() -> missing(id)), 1 << 16)) {
      return CheckpointFile.read(in, saved.bytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static CorruptBlobException missing(String id) {
    return new CorruptBlobException(id, "it does not exist");
  }
}
