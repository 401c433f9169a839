package io.trainyard.node.worker.training;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.data.item.ChunkSource;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.engine.kind.ModelKinds;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.blend.TreeLearner;
import io.trainyard.engine.train.folds.FoldLearner;
import io.trainyard.node.dataset.loading.ChunkReadRetryPolicy;
import io.trainyard.node.dataset.loading.LoadProgressListener;
import io.trainyard.node.dataset.loading.LoadedDataset;
import io.trainyard.node.embedding.EncodedDataset;
import io.trainyard.node.embedding.StoredEmbeddings;
import io.trainyard.node.helper.ExchangeKeys;
import io.trainyard.node.helper.FoldHelp;
import io.trainyard.node.helper.HelpStoppedException;
import io.trainyard.node.helper.HelperDatasetInfo;
import io.trainyard.node.helper.JobBoard;
import io.trainyard.node.helper.JobHelp;
import io.trainyard.node.helper.JobHelper;
import io.trainyard.node.helper.RunToHelp;
import io.trainyard.node.helper.SharedJobs;
import io.trainyard.node.helper.TreeJobs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Opens the dataset of a run, as it is or encoded, for its owner and its helpers. */
record RunDatasets(EngineTrainingBackend.TrainingResources resources)
    implements HelperDatasetInfo.Loader {

  /** Reads nothing yet. */
  EncodedDataset encoded(
      DatasetManifest manifest, Embedding embedding, ChunkReadRetryPolicy retry) {
    return new EncodedDataset(
        new StoredEmbeddings(resources.blobs().embeddings(), manifest, embedding),
        resources.data().versions(manifest, retry),
        split -> resources.data().chunks(manifest, split, retry),
        () -> embedding.open(resources.weights()),
        resources.workerId(),
        retry);
  }

  JobBoard board(String runId, int attempt) {
    return new JobBoard(
        resources.exchange(),
        new ExchangeKeys(runId, attempt),
        resources.workerId(),
        JobBoard.CLAIM_TIME);
  }

  JobHelp jobHelp(RunToHelp run) {
    JobBoard board = board(run.runId(), run.attempt());
    List<JobHelp> kinds = new ArrayList<>(List.of(encodingHelp(run)));
    // Trees come before folds, whose networks must cross the link.
    if (run.spec().hyperparameters().trees()) {
      Function<Runnable, TreeLearner> loader = step -> new TreeLearner(job(run, step));
      kinds.add(help(run, board.ofTrees(), own -> new TreeJobs(own, loader, System::nanoTime)));
    }
    if (run.spec().hyperparameters().folds() > 1) {
      Function<Runnable, FoldLearner> loader =
          step -> new FoldLearner(job(run, step), resources.workerId(), System::nanoTime);
      kinds.add(help(run, board.ofFolds(), own -> new FoldHelp(own, loader, System::nanoTime)));
    }
    return stopped -> {
      BooleanSupplier announcing =
          () -> {
            announce();
            return stopped.getAsBoolean();
          };
      announce();
      return kinds.stream().anyMatch(kind -> kind.workOffJobs(announcing));
    };
  }

  private void announce() {
    resources.computers().announce(System.nanoTime());
  }

  private static JobHelp help(RunToHelp run, JobBoard board, Function<JobBoard, SharedJobs> jobs) {
    return new JobHelper(board, run.spec().workers(), () -> jobs.apply(board), System::nanoTime);
  }

  private TrainingJob job(RunToHelp run, Runnable step) {
    run.spec().hyperparameters().requireKnown();
    DatasetManifest manifest = resources.data().manifest(run.datasetId());
    LoadedDataset items =
        resources
            .data()
            .load(
                manifest,
                chunks(manifest, embedding(run, manifest)),
                (chunks, total) -> step.run());
    return TrainingJob.of(
            layout(run, manifest),
            run.spec().hyperparameters(),
            items.training(),
            items.validation(),
            items.test())
        .withGroups(resources.data().groups(manifest, ChunkReadRetryPolicy.NO_RETRY));
  }

  private JobHelp encodingHelp(RunToHelp run) {
    return new JobHelper(
        board(run.runId(), run.attempt()),
        run.spec().workers(),
        () -> {
          run.spec().hyperparameters().requireKnown();
          DatasetManifest manifest = resources.data().manifest(run.datasetId());
          return encoded(
              manifest, embedding(run, manifest).orElseThrow(), ChunkReadRetryPolicy.NO_RETRY);
        },
        System::nanoTime);
  }

  @Override
  public HelperDatasetInfo load(RunToHelp run, int window, BooleanSupplier stopped) {
    DatasetManifest manifest = resources.data().manifest(run.datasetId());
    Optional<Embedding> embedding = embedding(run, manifest);
    LoadProgressListener progress =
        (chunks, total) -> {
          announce();
          if (stopped.getAsBoolean()) {
            throw new HelpStoppedException();
          }
        };
    SplitData training =
        resources
            .data()
            .loadTraining(manifest, chunks(manifest, embedding), window, progress)
            .orElseThrow(
                () ->
                    new IllegalStateException(
                        "the dataset does not fit into this worker's memory"));
    return new HelperDatasetInfo(layout(run, manifest), training);
  }

  private static NetworkLayout layout(RunToHelp run, DatasetManifest manifest) {
    ItemShape input =
        embedding(run, manifest)
            .map(step -> ItemShape.of(step.size()))
            .orElse(new ItemShape(manifest.itemShape()));
    return NetworkLayout.of(
        run.spec().model(),
        input,
        manifest.classes(),
        manifest.preparation(),
        run.spec().hyperparameters());
  }

  private Function<Split, ChunkSource> chunks(
      DatasetManifest manifest, Optional<Embedding> embedding) {
    if (embedding.isPresent()) {
      return encoded(manifest, embedding.get(), ChunkReadRetryPolicy.NO_RETRY)::chunks;
    }
    return split -> resources.data().chunks(manifest, split, ChunkReadRetryPolicy.NO_RETRY);
  }

  private static Optional<Embedding> embedding(RunToHelp run, DatasetManifest manifest) {
    return ModelKinds.of(manifest.preparation())
        .embedding(
            run.spec().model(), run.spec().hyperparameters(), new ItemShape(manifest.itemShape()));
  }
}
