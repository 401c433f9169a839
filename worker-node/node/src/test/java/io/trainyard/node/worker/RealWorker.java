package io.trainyard.node.worker;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.data.synthetic.SyntheticDigits;
import io.trainyard.node.cache.BlobCache;
import io.trainyard.node.dataset.DatasetsService;
import io.trainyard.node.dataset.FreeDiskCheck;
import io.trainyard.node.dataset.MnistFinder;
import io.trainyard.node.dataset.SyntheticDigitDataset;
import io.trainyard.node.dataset.loading.DatasetLoader;
import io.trainyard.node.dataset.loading.DatasetMemoryLimits;
import io.trainyard.node.dataset.stored.DatasetCatalog;
import io.trainyard.node.helper.ComputerNames;
import io.trainyard.node.messaging.TelemetrySender;
import io.trainyard.node.worker.training.EngineTrainingBackend;
import io.trainyard.store.Stores;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.embedded.EmbeddedStores;
import io.trainyard.store.table.DatasetTable;
import io.trainyard.system.download.Downloader;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Gives a test what a worker's trainings need, with embedded stores. */
public final class RealWorker {
  private RealWorker() {}

  public interface Use {
    void run(EngineTrainingBackend.TrainingResources resources, DatasetsService datasets)
        throws Exception;
  }

  public static void run(Path folder, Use test) throws Exception {
    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    ExecutorService background = Executors.newSingleThreadExecutor();
    try (Stores stores = EmbeddedStores.open(folder.resolve("store"), Clock.systemUTC(), meters);
        TelemetrySender telemetry = new TelemetrySender(stores.log(), meters)) {
      BlobStore blobs = stores.blobs();
      DatasetTable table = stores.datasets();
      BlobCache cache = new BlobCache(stores.cache(), blobs, meters);
      try (DatasetLoader data =
          new DatasetLoader(
              new DatasetCatalog(table, blobs),
              cache,
              new DatasetMemoryLimits(1L << 30, 32),
              folder)) {
        EngineTrainingBackend.TrainingResources resources =
            new EngineTrainingBackend.TrainingResources(
                "worker-1",
                new ComputerNames(stores.exchange(), "worker-1", "desk"),
                data,
                blobs,
                telemetry,
                meters,
                Clock.systemUTC(),
                background,
                stores.exchange(),
                file -> {
                  throw new AssertionError("these runs need no weights");
                });
        test.run(resources, datasets(table, blobs, cache, folder));
      }
    } finally {
      background.shutdown();
    }
  }

  private static DatasetsService datasets(
      DatasetTable table, BlobStore blobs, BlobCache cache, Path folder) {
    return new DatasetsService(
        table,
        blobs,
        cache,
        new MnistFinder(
            Optional.empty(), folder.resolve("cache"), List.of(), new Downloader(Map.of())),
        new SyntheticDigitDataset(new SyntheticDigits(2_000, 1), new SyntheticDigits(500, 2)),
        dataset -> List.of(),
        FreeDiskCheck.of(folder, 0),
        view -> {},
        Clock.systemUTC());
  }
}
