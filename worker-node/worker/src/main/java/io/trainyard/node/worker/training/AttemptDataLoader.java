package io.trainyard.node.worker.training;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.node.dataset.loading.LoadedDataset;
import io.trainyard.node.embedding.EncodedDataset;
import io.trainyard.node.helper.JobBoard;
import io.trainyard.node.helper.JobOwner;
import io.trainyard.node.helper.ledger.WorkLedger;
import io.trainyard.node.worker.AttemptSpec;
import io.trainyard.store.blob.EmbeddingTable;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads what an attempt trains on: its dataset, or the dataset's embeddings. Missing embeddings are
 * computed first, together with helpers. Only the training thread uses it.
 */
record AttemptDataLoader(
    AttemptSpec attemptSpec,
    EngineTrainingBackend.TrainingResources resources,
    EmbeddingTable embeddings,
    WorkLedger ledger,
    RunReporter reporter,
    TrainingControl control) {
  private static final Logger LOG = LoggerFactory.getLogger(AttemptDataLoader.class);

  LoadedDataset load(ModelProvenance submitted) {
    reporter.enterPhase(RunProgress.Phase.LOADING);
    return submitted
        .embedding()
        .map(step -> loadEncoded(submitted, step))
        .orElseGet(this::loadItems);
  }

  private LoadedDataset loadItems() {
    LoadedDataset dataset =
        resources
            .data()
            .load(
                attemptSpec.datasetId(), (chunks, total) -> chunkLoaded(), control::retryUntilStop);
    reporter.info(loaded(dataset));
    LOG.info(resources.data().describeReads(dataset));
    return dataset;
  }

  private static String loaded(LoadedDataset dataset) {
    long items = dataset.manifest().items();
    return dataset.streamed()
        ? "streams " + items + " items: they do not fit into this worker's memory limit"
        : "loaded " + items + " items";
  }

  private LoadedDataset loadEncoded(ModelProvenance submitted, Embedding embedding) {
    DatasetManifest manifest =
        control.retryUntilStop(() -> resources.data().manifest(attemptSpec.datasetId()));
    EncodedDataset encoded =
        new RunDatasets(resources)
            .encoded(embeddings, manifest, embedding, control::retryUntilStop);
    try (encoded) {
      encodeMissing(encoded, manifest.items());
    }
    LoadedDataset dataset =
        new RunDatasets(resources)
            .loaderFor(submitted)
            .load(manifest, encoded::chunks, (chunks, total) -> chunkLoaded());
    if (dataset.streamed()) {
      reporter.info("streams the embeddings: they do not fit into this worker's memory limit");
    }
    return dataset;
  }

  private void encodeMissing(EncodedDataset encoded, long items) {
    Map<String, Integer> missing = encoded.missing(this::chunkLoaded);
    long missingItems = missing.values().stream().mapToLong(Integer::longValue).sum();
    EncodingTally tally = new EncodingTally(items, missingItems, System::nanoTime);
    reporter.info(tally.plan());
    if (missing.isEmpty()) {
      return;
    }
    reporter.encoding(tally.progress());
    JobBoard board = new RunDatasets(resources).board(attemptSpec.runId(), attemptSpec.attempt());
    new JobOwner(
            board,
            encoded,
            new EncodingListener(missing, tally, reporter, control),
            ledger,
            System::nanoTime)
        .finish(missing.keySet());
    reporter.info(tally.result());
    reporter.enterPhase(RunProgress.Phase.LOADING);
  }

  private void chunkLoaded() {
    control.countStep();
    if (control.stopMode() != TrainingControl.StopMode.NONE) {
      throw new TrainingStoppedException();
    }
  }

  private record EncodingListener(
      Map<String, Integer> items,
      EncodingTally tally,
      RunReporter reporter,
      TrainingControl control)
      implements JobOwner.Listener {

    @Override
    public void step() {
      control.step();
    }

    @Override
    public void prepared() {
      tally.encoderLoaded();
    }

    @Override
    public void done(String job, String worker) {
      tally.add(worker, items.getOrDefault(job, 0));
      reporter.encoding(tally.progress());
    }
  }
}
