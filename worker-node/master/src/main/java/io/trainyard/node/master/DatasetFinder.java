package io.trainyard.node.master;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.synthetic.SyntheticDigits;
import io.trainyard.node.choice.DatasetCompatibility;
import io.trainyard.node.choice.TrainingData;
import io.trainyard.node.service.Datasets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** Finds the dataset of a submission. Blocking; safe for use by any thread. */
record DatasetFinder(Datasets datasets) {
  private static final List<Integer> MNIST_SHAPE = List.of(28, 28);
  private static final List<String> MNIST_LABELS =
      IntStream.range(0, 10).mapToObj(String::valueOf).toList();

  TrainingData require(String ref) {
    DatasetView view = datasets.find(ref);
    return new TrainingData(
        view, datasets.manifest(view.id()), () -> datasets.isMirrorSymmetric(view.id()));
  }

  /** Also takes the name of the default dataset before it is stored. */
  TrainingData requireOrExpect(String ref) {
    return find(ref, /* needed= */ true).expected().orElseGet(() -> require(ref));
  }

  /** Also takes the id of an upload, for the dataset that it would become. */
  TrainingData requireOrPlan(String ref) {
    // An upload can change, so its answer is kept only for this request, which asks several times.
    Map<String, Boolean> symmetric = new ConcurrentHashMap<>();
    return datasets
        .planned(ref)
        .map(plan ->
            new TrainingData(
                plan.view(),
                plan.manifest(),
                () -> symmetric.computeIfAbsent(ref, datasets::isMirrorSymmetric)))
        .orElseGet(() -> require(ref));
  }

  /**
   * What is known about the dataset of a submission.
   *
   * @param stored empty for the default dataset, which is stored when a run needs it, and if the
   *     store does not answer
   * @param expected what the run will train on; empty only if the store does not answer
   */
  record Found(Optional<TrainingData> stored, Optional<TrainingData> expected) {
    /** Refuses a run whose model or settings do not fit the dataset. */
    void check(TrainingSpec spec) {
      expected.ifPresent(data -> DatasetCompatibility.check(spec, data));
    }
  }

  /**
   * @param needed whether to throw if the store does not answer, because the default settings,
   *     which suit only the default dataset, would be wrong
   * @throws TrainyardException DATASET_NOT_FOUND, or CASSANDRA_UNAVAILABLE
   */
  Found find(String ref, boolean needed) {
    try {
      Optional<TrainingData> stored = Optional.of(require(ref));
      return new Found(stored, stored);
    } catch (TrainyardException e) {
      boolean unavailable = e.code() != ErrorCode.DATASET_NOT_FOUND;
      if (ref.equals(TaskRequest.DEFAULT_DATASET) || (unavailable && !needed)) {
        return new Found(
            Optional.empty(), unavailable ? Optional.empty() : Optional.of(expectedMnist()));
      }
      throw e;
    }
  }

  /**
   * Refuses a run that does not fit its dataset, or whose embeddings would fill the disk. Only
   * those of a detector are that large.
   */
  void check(TrainingSpec run, Found found) {
    found.check(run);
    found
        .stored()
        .ifPresent(data ->
            data.requiredEmbedding(run)
                .ifPresent(embedding -> datasets.checkRoomFor(data.manifest(), embedding)));
  }

  /** Returns what MNIST will be once it is stored, so that runs that wait for it can be checked. */
  private static TrainingData expectedMnist() {
    SplitAssignment splits = SplitAssignment.withValidation(SyntheticDigits.TRAINING_ITEMS);
    DatasetManifest manifest =
        DatasetManifest.ofPictures(
            MNIST_SHAPE,
            MNIST_LABELS,
            false,
            new DatasetSplit(splits.size(Split.TRAINING), List.of()),
            new DatasetSplit(splits.size(Split.VALIDATION), List.of()),
            new DatasetSplit(SyntheticDigits.TEST_ITEMS, List.of()));
    return TrainingData.of(TaskRequest.DEFAULT_DATASET, manifest);
  }
}
