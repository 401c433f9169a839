package io.trainyard.node.worker;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.download.Downloader;
import io.trainyard.data.synthetic.SyntheticDigits;
import io.trainyard.node.cache.BlobCache;
import io.trainyard.node.dataset.DatasetCatalog;
import io.trainyard.node.dataset.DatasetLoader;
import io.trainyard.node.dataset.DatasetMemoryLimits;
import io.trainyard.node.dataset.DatasetsService;
import io.trainyard.node.dataset.MnistFinder;
import io.trainyard.node.dataset.StagingConfig;
import io.trainyard.node.dataset.SyntheticDigitDataset;
import io.trainyard.node.messaging.TelemetrySender;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.cassandra.CassandraDatasets;
import io.trainyard.store.cassandra.CassandraSession;
import io.trainyard.store.kafka.KafkaTestBroker;
import io.trainyard.store.redis.RedisCache;
import io.trainyard.store.redis.RedisExchange;
import io.trainyard.store.table.DatasetTable;
import io.trainyard.store.testing.CassandraTables;
import io.trainyard.store.testing.RealServices;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Gives a test what a worker's trainings need, with a real Kafka, Cassandra and Redis. */
final class RealWorker {
  private RealWorker() {}

  interface Use {
    void run(EngineTrainingBackend.TrainingResources resources, DatasetsService datasets)
        throws Exception;
  }

  static void run(RealServices services, Path folder, Use test) throws Exception {
    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    ExecutorService background = Executors.newSingleThreadExecutor();
    try (KafkaTestBroker kafka = KafkaTestBroker.start(Files.createTempDirectory(folder, "kafka"));
        TelemetrySender telemetry = new TelemetrySender(kafka.log(), meters);
        CassandraSession session = services.cassandra(meters);
        RedisCache redis = services.redis(meters);
        RedisExchange exchange = new RedisExchange(services.redisSettings(Duration.ofSeconds(1)))) {
      CassandraTables.truncate(session, "datasets", "blobs", "blob_parts", "embeddings");
      BlobStore blobs = CassandraTables.blobs(session, Clock.systemUTC(), meters);
      DatasetTable table = new CassandraDatasets(session);
      BlobCache cache = new BlobCache(redis, blobs, meters);
      try (DatasetLoader data =
          new DatasetLoader(
              new DatasetCatalog(table, blobs),
              cache,
              new DatasetMemoryLimits(1L << 30, 32),
              folder)) {
        EngineTrainingBackend.TrainingResources resources =
            new EngineTrainingBackend.TrainingResources(
                "worker-1",
                data,
                blobs,
                telemetry,
                meters,
                Clock.systemUTC(),
                background,
                exchange,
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
        new StagingConfig(folder, 0),
        Clock.systemUTC());
  }
}
