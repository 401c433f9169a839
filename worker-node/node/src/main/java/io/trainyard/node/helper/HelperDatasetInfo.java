package io.trainyard.node.helper;

import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.SplitData;
import io.trainyard.data.item.StreamedSplitData;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.node.dataset.DatasetLoader;
import io.trainyard.node.dataset.LoadedDataset;
import java.util.function.BooleanSupplier;

/** What a helper needs to know of a run's dataset. */
public record HelperDatasetInfo(NetworkLayout layout, SplitData training) {
  /** Loads the data for a run; throws a {@link HelpStoppedException} if stopped meanwhile. */
  @FunctionalInterface
  public interface Loader {
    HelperDatasetInfo load(RunToHelp run, BooleanSupplier stopped);

    static Loader of(DatasetLoader datasets) {
      return (run, stopped) -> HelperDatasetInfo.load(datasets, run, stopped);
    }
  }

  private static HelperDatasetInfo load(
      DatasetLoader datasets, RunToHelp run, BooleanSupplier stopped) {
    LoadedDataset dataset =
        datasets.load(
            run.datasetId(),
            (chunks, total) -> {
              if (stopped.getAsBoolean()) {
                throw new HelpStoppedException();
              }
            });
    if (dataset.training() instanceof StreamedSplitData) {
      throw new IllegalStateException("the dataset does not fit into this worker's memory");
    }
    return new HelperDatasetInfo(
        NetworkLayout.of(
            run.spec().model(),
            new ItemShape(dataset.manifest().itemShape()),
            dataset.manifest().classes(),
            run.spec().hyperparameters()),
        dataset.training());
  }
}
