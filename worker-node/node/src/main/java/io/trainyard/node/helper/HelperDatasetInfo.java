package io.trainyard.node.helper;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.node.dataset.DatasetLoader;
import io.trainyard.node.dataset.LoadProgressListener;
import java.util.function.BooleanSupplier;

/** What a helper needs to know of a run's dataset. */
public record HelperDatasetInfo(NetworkLayout layout, SplitData training) {
  /** Loads the data for a run; throws a {@link HelpStoppedException} if stopped meanwhile. */
  @FunctionalInterface
  public interface Loader {
    HelperDatasetInfo load(RunToHelp run, int window, BooleanSupplier stopped);

    static Loader of(DatasetLoader datasets) {
      return (run, window, stopped) -> HelperDatasetInfo.load(datasets, run, window, stopped);
    }
  }

  private static HelperDatasetInfo load(
      DatasetLoader datasets, RunToHelp run, int window, BooleanSupplier stopped) {
    DatasetManifest manifest = datasets.manifest(run.datasetId());
    LoadProgressListener progress =
        (chunks, total) -> {
          if (stopped.getAsBoolean()) {
            throw new HelpStoppedException();
          }
        };
    SplitData training =
        datasets
            .loadTraining(manifest, window, progress)
            .orElseThrow(
                () ->
                    new IllegalStateException(
                        "the dataset does not fit into this worker's memory"));
    return new HelperDatasetInfo(
        NetworkLayout.of(
            run.spec().model(),
            new ItemShape(manifest.itemShape()),
            manifest.classes(),
            run.spec().hyperparameters()),
        training);
  }
}
