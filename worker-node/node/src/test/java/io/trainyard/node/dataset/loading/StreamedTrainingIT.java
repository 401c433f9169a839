package io.trainyard.node.dataset.loading;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.synthetic.SyntheticDigits;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.node.cache.BlobCache;
import io.trainyard.node.dataset.DatasetsService;
import io.trainyard.node.dataset.FreeDiskCheck;
import io.trainyard.node.dataset.MnistFinder;
import io.trainyard.node.dataset.SyntheticDigitDataset;
import io.trainyard.node.dataset.stored.DatasetCatalog;
import io.trainyard.node.service.MnistSourceChoice;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.table.DatasetTable;
import io.trainyard.store.testing.EmbeddedTestStores;
import io.trainyard.store.testing.TestStores;
import io.trainyard.system.download.Downloader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Trains on a dataset that exceeds the memory limit of the worker. */
@Tag("long")
@SuppressWarnings("NullAway.Init")
class StreamedTrainingIT {
  private static final int EPOCHS = 2;

  @TempDir Path folder;

  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  @AutoClose private final EmbeddedTestStores stores = TestStores.embedded();
  private DatasetCatalog catalog;
  private BlobCache cache;
  private String id;

  @BeforeEach
  void store() {
    BlobStore blobs = stores.blobs(Clock.systemUTC(), meters);
    DatasetTable table = stores.stores().datasets();
    catalog = new DatasetCatalog(table, blobs);
    cache = new BlobCache(stores.stores().cache(), blobs, meters);
    DatasetsService datasets =
        new DatasetsService(
            table,
            blobs,
            cache,
            new MnistFinder(
                Optional.empty(), folder.resolve("cache"), List.of(), new Downloader(Map.of())),
            new SyntheticDigitDataset(
                new SyntheticDigits(24_000, 1), new SyntheticDigits(2_000, 2)),
            dataset -> List.of(),
            FreeDiskCheck.of(folder, 0),
            view -> {},
            Clock.systemUTC());
    id = datasets.storeMnist(MnistSourceChoice.SYNTHETIC).id();
  }

  @Test
  void streamingGivesTheSameAccuracyAsTrainingInMemory() throws IOException {
    try (DatasetLoader small =
            new DatasetLoader(catalog, cache, new DatasetMemoryLimits(0, 1), folder);
        DatasetLoader large =
            new DatasetLoader(catalog, cache, new DatasetMemoryLimits(1L << 30, 32), folder)) {
      LoadedDataset streamed = small.load(id, (chunks, total) -> {}, ChunkReadRetryPolicy.NO_RETRY);
      LoadedDataset held = large.load(id, (chunks, total) -> {}, ChunkReadRetryPolicy.NO_RETRY);

      double fromStream = accuracy(streamed);
      double fromMemory = accuracy(held);

      assertThat(streamed.streamed()).isTrue();
      assertThat(held.streamed()).isFalse();
      int chunks = streamed.manifest().training().chunks().size();
      assertThat(chunks).as("more chunks than the window").isGreaterThan(2);
      // Each epoch reads every chunk again, as only the window stays in memory.
      assertThat(streamed.reads().hits() + streamed.reads().misses())
          .isGreaterThanOrEqualTo((long) EPOCHS * chunks);
      assertThat(fromStream).isGreaterThan(0.85).isGreaterThan(fromMemory - 0.03);
    }
  }

  private static double accuracy(LoadedDataset dataset) throws IOException {
    Hyperparameters hyperparameters =
        new Hyperparameters(EPOCHS, 128, 0.001, 42L, Map.of("units", List.of(128)));
    NetworkLayout layout =
        NetworkLayout.of(
            ModelType.MLP,
            new ItemShape(dataset.manifest().itemShape()),
            dataset.manifest().classes(),
            hyperparameters);
    TrainingJob job =
        TrainingJob.of(
            layout, hyperparameters, dataset.training(), dataset.validation(), dataset.test());
    TrainingOutcome outcome =
        new Trainer(System::nanoTime)
            .train(job, new TrainingListener() {}, () -> false, SteeringSource.none());
    assertThat(outcome).isInstanceOf(TrainingOutcome.Finished.class);
    return ((TrainingOutcome.Finished) outcome).test().score().value();
  }
}
