package io.trainyard.node.worker.training;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.data.DataKinds;
import io.trainyard.data.item.ChunkSource;
import io.trainyard.data.item.ItemSelector;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitData;
import io.trainyard.data.item.parts.PartStore;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.extension.detection.DetectorMemory;
import io.trainyard.engine.extension.trees.blend.TreeTrainer;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.folds.FoldTrainer;
import io.trainyard.node.dataset.loading.ChunkReadRetryPolicy;
import io.trainyard.node.dataset.loading.DatasetLoader;
import io.trainyard.node.dataset.loading.FetchedChunks;
import io.trainyard.node.dataset.loading.LoadProgressListener;
import io.trainyard.node.dataset.loading.LoadedDataset;
import io.trainyard.node.embedding.CopiedEmbeddingRows;
import io.trainyard.node.embedding.EncodedDataset;
import io.trainyard.node.embedding.StoredEmbeddings;
import io.trainyard.node.helper.ExchangeKeys;
import io.trainyard.node.helper.HelpStoppedException;
import io.trainyard.node.helper.HelperDataset;
import io.trainyard.node.helper.HelperFoldJobs;
import io.trainyard.node.helper.JobBoard;
import io.trainyard.node.helper.JobHelper;
import io.trainyard.node.helper.PostedJobRunner;
import io.trainyard.node.helper.RunToHelp;
import io.trainyard.node.helper.TreeJobs;
import io.trainyard.node.helper.adaptive.PartDataset;
import io.trainyard.node.jobs.SharedJobs;
import io.trainyard.store.blob.EmbeddingTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Opens the dataset of a run or its embeddings, for the run's owner and for its helpers. It also
 * assembles the kinds of shared job that a helper can do.
 */
record RunDatasets(EngineTrainingBackend.TrainingResources resources)
    implements HelperDataset.Loader, PartDataset.Loader {

  /** Opens the embeddings of a dataset, without reading any yet. */
  EncodedDataset encoded(
      DatasetManifest manifest, Embedding embedding, ChunkReadRetryPolicy retry) {
    return encoded(resources.blobs().embeddings(), manifest, embedding, retry);
  }

  EncodedDataset encoded(
      EmbeddingTable table,
      DatasetManifest manifest,
      Embedding embedding,
      ChunkReadRetryPolicy retry) {
    return new EncodedDataset(
        new StoredEmbeddings(table, manifest, embedding),
        resources.data().versions(manifest, retry),
        split -> resources.data().chunks(manifest, split, retry),
        () -> embedding.open(resources.weights()),
        resources.workerId(),
        retry);
  }

  /** Opens the rows of a run's embeddings for an owner whose link may be slow. */
  CopiedEmbeddingRows copiedEmbeddings(ModelProvenance run, DatasetManifest manifest) {
    long itemBytes = run.embedding().map(step -> step.size() * step.format().bytes()).orElse(0);
    return new CopiedEmbeddingRows(
        resources.blobs().embeddings().rows(),
        resources.data().temporaryFiles(),
        manifest.items() * itemBytes);
  }

  /** Returns a loader that holds fewer items if the run is a large detector. */
  DatasetLoader loaderFor(ModelProvenance run) {
    int batchSize = run.hyperparameters().batchSize();
    return run.label().kind().hasBoxes()
        ? resources.data().beside(DetectorMemory.bytes(run.layout().description(), batchSize))
        : resources.data();
  }

  JobBoard board(String runId, int attempt) {
    return new JobBoard(
        resources.exchange(),
        new ExchangeKeys(runId, attempt),
        resources.workerId(),
        JobBoard.CLAIM_TIME);
  }

  PostedJobRunner jobRunner(RunToHelp run) {
    JobBoard board = board(run.runId(), run.attempt());
    List<PostedJobRunner> runners = new ArrayList<>();
    runners.add(jobHelper(run, board, () -> encodingJobs(run)));
    // Helpers prefer trees to folds, whose networks must cross the link.
    if (run.spec().hyperparameters().trees()) {
      JobBoard trees = board.ofTrees();
      Function<Runnable, TreeTrainer> loader = keepAlive -> new TreeTrainer(job(run, keepAlive));
      runners.add(jobHelper(run, trees, () -> new TreeJobs(trees, loader, System::nanoTime)));
    }
    if (run.spec().hyperparameters().folds() > 1) {
      JobBoard folds = board.ofFolds();
      Function<Runnable, FoldTrainer> loader =
          keepAlive -> new FoldTrainer(job(run, keepAlive), resources.workerId(), System::nanoTime);
      runners.add(jobHelper(run, folds, () -> new HelperFoldJobs(folds, loader, System::nanoTime)));
    }
    return stopped -> {
      BooleanSupplier announcing =
          () -> {
            announceComputer();
            return stopped.getAsBoolean();
          };
      announceComputer();
      return runners.stream().anyMatch(runner -> runner.runPostedJobs(announcing));
    };
  }

  private void announceComputer() {
    resources.computers().announce(System.nanoTime());
  }

  private static PostedJobRunner jobHelper(
      RunToHelp run, JobBoard board, Supplier<SharedJobs> jobs) {
    return new JobHelper(board, run.spec().workers(), jobs, System::nanoTime);
  }

  private TrainingJob job(RunToHelp run, Runnable keepAlive) {
    DatasetManifest manifest = resources.data().manifest(run.datasetId());
    LoadedDataset items =
        resources
            .data()
            .load(
                manifest,
                chunks(manifest, provenance(run, manifest).embedding()),
                (chunks, total) -> keepAlive.run());
    return job(provenance(run, manifest), items, ChunkReadRetryPolicy.NO_RETRY);
  }

  TrainingJob job(ModelProvenance run, LoadedDataset items, ChunkReadRetryPolicy retry) {
    return TrainingJob.of(
            run.layout(), run.hyperparameters(), items.training(), items.validation(), items.test())
        .withGroups(resources.data().groups(items.manifest(), retry));
  }

  private EncodedDataset encodingJobs(RunToHelp run) {
    DatasetManifest manifest = resources.data().manifest(run.datasetId());
    return encoded(
        manifest,
        provenance(run, manifest).embedding().orElseThrow(),
        ChunkReadRetryPolicy.NO_RETRY);
  }

  @Override
  public HelperDataset load(RunToHelp run, int shuffleWindow, BooleanSupplier stopped) {
    DatasetManifest manifest = resources.data().manifest(run.datasetId());
    ModelProvenance submitted = provenance(run, manifest);
    Runnable keepAlive = keepAlive(stopped);
    if (submitted.hyperparameters().fineTunes()) {
      FineTuningData data = forFineTuning(submitted, manifest, keepAlive);
      return new HelperDataset(
          submitted.layout(),
          data.positions(Split.TRAINING),
          Network.fineTuning(data.encoder()),
          data::close);
    }
    LoadProgressListener progress = (chunks, total) -> keepAlive.run();
    SplitData training =
        loaderFor(submitted)
            .loadTraining(
                manifest, chunks(manifest, submitted.embedding()), shuffleWindow, progress)
            .orElseThrow(() ->
                new IllegalStateException("the dataset does not fit into this worker's memory"));
    return new HelperDataset(submitted.layout(), training, Network::initialise, () -> {});
  }

  /** A fine-tuning reads its items from a file, so its helpers fetch all of them first. */
  @Override
  public PartDataset open(RunToHelp run, int partSize, BooleanSupplier stopped) {
    DatasetManifest manifest = resources.data().manifest(run.datasetId());
    ModelProvenance submitted = provenance(run, manifest);
    long items = manifest.training().items();
    if (!submitted.hyperparameters().fineTunes()) {
      FetchedChunks parts =
          loaderFor(submitted).openParts(chunks(manifest, submitted.embedding()), partSize);
      return new PartDataset(
          submitted.layout(), items, parts, Network::initialise, Optional.empty(), parts::close);
    }
    FineTuningData data = forFineTuning(submitted, manifest, keepAlive(stopped));
    return new PartDataset(
        submitted.layout(),
        items,
        PartStore.of((ItemSelector) data.positions(Split.TRAINING)),
        Network.fineTuning(data.encoder()),
        Optional.of(network ->
            (first, count) ->
                data.finalItems(submitted).evaluate(network.parameters(), first, count)),
        data::close);
  }

  private Runnable keepAlive(BooleanSupplier stopped) {
    return () -> {
      announceComputer();
      if (stopped.getAsBoolean()) {
        throw new HelpStoppedException();
      }
    };
  }

  private FineTuningData forFineTuning(
      ModelProvenance run, DatasetManifest manifest, Runnable keepAlive) {
    try {
      FineTuningData.requireSuitableWorker(run, manifest, resources, /* endsRun= */ false);
      return FineTuningData.open(
          run,
          resources,
          List.of(Split.TRAINING, Split.TEST),
          chunks(manifest, Optional.empty()),
          keepAlive);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Function<Split, ChunkSource> chunks(
      DatasetManifest manifest, Optional<Embedding> embedding) {
    if (embedding.isPresent()) {
      return encoded(manifest, embedding.get(), ChunkReadRetryPolicy.NO_RETRY)::chunks;
    }
    return split -> resources.data().chunks(manifest, split, ChunkReadRetryPolicy.NO_RETRY);
  }

  private static ModelProvenance provenance(RunToHelp run, DatasetManifest manifest) {
    return provenance(run.spec(), run.datasetId(), manifest);
  }

  /** Describes a run as it was submitted. */
  static ModelProvenance provenance(TrainingSpec spec, String datasetId, DatasetManifest manifest) {
    return ModelProvenance.untrained(
        spec.model(),
        datasetId,
        manifest.synthetic(),
        manifest.itemShape(),
        manifest.labels(),
        spec.hyperparameters(),
        DataKinds.preparationOf(manifest));
  }
}
