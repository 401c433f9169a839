package io.trainyard.node.dataset.loading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.data.picture.ink.KnownStyles;
import io.trainyard.node.cache.BlobCache;
import io.trainyard.node.dataset.DatasetsService;
import io.trainyard.node.dataset.EmptyItemSource;
import io.trainyard.node.dataset.FreeDiskCheck;
import io.trainyard.node.dataset.MnistFinder;
import io.trainyard.node.dataset.SyntheticDigitDataset;
import io.trainyard.node.dataset.stored.DatasetCatalog;
import io.trainyard.node.service.MnistSourceChoice;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.cassandra.CassandraDatasets;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.redis.RedisCache;
import io.trainyard.store.table.DatasetTable;
import io.trainyard.store.testing.CassandraTables;
import io.trainyard.store.testing.RealServices;
import io.trainyard.store.testing.RealServicesExtension;
import io.trainyard.system.download.Downloader;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Stores the real MNIST in Cassandra and loads it through Redis. */
@ExtendWith(RealServicesExtension.class)
@SuppressWarnings("NullAway.Init")
@Tag("long")
class MnistIngestIT {
  @TempDir Path folder;

  @Test
  void storesMnistOnceAndReadsItThroughTheCache(RealServices services) {
    String where = System.getenv("TRAINYARD_MNIST_DIR");
    assumeTrue(where != null, "TRAINYARD_MNIST_DIR is not set");
    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    try (CassandraSession session = services.cassandra(meters);
        RedisCache redis = services.redis(meters)) {
      CassandraTables.truncate(session, "datasets", "blobs", "blob_parts");
      services.inRedis(commands -> commands.sync().flushall());
      BlobStore blobs = CassandraTables.blobs(session, Clock.systemUTC(), meters);
      DatasetTable table = new CassandraDatasets(session);
      BlobCache cache = new BlobCache(redis, blobs, meters);
      DatasetsService datasets =
          new DatasetsService(
              table,
              blobs,
              cache,
              new MnistFinder(
                  Optional.of(Path.of(where)), folder, List.of(), new Downloader(Map.of())),
              new SyntheticDigitDataset(new EmptyItemSource(), new EmptyItemSource()),
              dataset -> List.of(),
              FreeDiskCheck.of(folder, FreeDiskCheck.DEFAULT_MIN_FREE_BYTES),
              view -> {},
              Clock.systemUTC());

      StoreAnswer first = datasets.storeMnist(MnistSourceChoice.AUTO);
      StoreAnswer second = datasets.storeMnist(MnistSourceChoice.AUTO);

      assertThat(first.status()).isEqualTo("stored");
      assertThat(first.id()).isEqualTo(KnownStyles.MNIST_ID);
      assertThat(second.status()).isEqualTo("present");
      DatasetView view = datasets.find("mnist");
      assertThat(view.trainingItems() + view.validationItems()).isEqualTo(60_000);
      assertThat(view.testItems()).isEqualTo(10_000);
      readsColdThenWarm(new DatasetCatalog(table, blobs), cache, first.id(), services);
    }
  }

  private void readsColdThenWarm(
      DatasetCatalog catalog, BlobCache cache, String id, RealServices services) {
    services.inRedis(commands -> commands.sync().flushall());
    try (DatasetLoader source =
        new DatasetLoader(catalog, cache, new DatasetMemoryLimits(1L << 30, 32), folder)) {
      LoadedDataset cold = source.load(id, (chunks, total) -> {}, ChunkReadRetryPolicy.NO_RETRY);
      int chunks = cold.manifest().chunks();
      assertThat(cold.reads().misses()).isEqualTo(chunks);
      await().until(() -> keysIn(services) >= chunks);

      LoadedDataset warm = source.load(id, (loaded, total) -> {}, ChunkReadRetryPolicy.NO_RETRY);

      assertThat(warm.reads().hits()).isEqualTo(chunks);
      assertThat(warm.reads().misses()).isZero();
    }
  }

  private static long keysIn(RealServices services) {
    long[] held = new long[1];
    services.inRedis(commands -> held[0] = commands.sync().dbsize());
    return held[0];
  }
}
