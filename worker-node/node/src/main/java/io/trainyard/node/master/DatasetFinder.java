package io.trainyard.node.master;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.node.choice.DatasetCompatibility;
import io.trainyard.node.choice.TrainingData;
import io.trainyard.node.service.Datasets;
import java.util.Optional;

/** Finds the dataset of a submission. Blocking; safe for use by any thread. */
record DatasetFinder(Datasets datasets) {

  /** Finds a dataset that is stored. */
  TrainingData require(String ref) {
    DatasetView view = datasets.find(ref);
    return new TrainingData(view, datasets.manifest(view.id()));
  }

  /** Also takes the id of an upload, for the dataset that it would become. */
  TrainingData requireOrPlan(String ref) {
    return datasets
        .planned(ref)
        .map(plan -> new TrainingData(plan.view(), plan.manifest()))
        .orElseGet(() -> require(ref));
  }

  /**
   * What is known about the dataset of a submission.
   *
   * @param stored empty for the default dataset, which is stored when a run needs it, and if the
   *     store does not answer
   * @param expected what the run will learn; empty only if the store does not answer
   */
  record Found(Optional<TrainingData> stored, Optional<TrainingData> expected) {
    /** Refuses a run whose model or settings do not fit the dataset. */
    void check(RunSpec spec) {
      expected.ifPresent(data -> DatasetCompatibility.check(spec, data));
    }
  }

  /**
   * Finds a dataset.
   *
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
            Optional.empty(), unavailable ? Optional.empty() : Optional.of(ExpectedMnist.data()));
      }
      throw e;
    }
  }
}
