package io.trainyard.node.dataset.loading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.SplitData;
import io.trainyard.data.item.StreamedSplitData;
import io.trainyard.node.cache.BlobCache;
import io.trainyard.node.dataset.DatasetsService;
import io.trainyard.node.dataset.EmptyItemSource;
import io.trainyard.node.dataset.FreeDiskCheck;
import io.trainyard.node.dataset.MnistFinder;
import io.trainyard.node.dataset.SyntheticDigitDataset;
import io.trainyard.node.dataset.stored.DatasetCatalog;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.testing.IdxFixture;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.redis.RedisCache;
import io.trainyard.store.table.DatasetTable;
import io.trainyard.store.testing.EmbeddedTestStores;
import io.trainyard.store.testing.RealServices;
import io.trainyard.store.testing.RealServicesExtension;
import io.trainyard.store.testing.TestStores;
import io.trainyard.system.download.Downloader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(RealServicesExtension.class)
@SuppressWarnings("NullAway.Init")
@Tag("long")
class DatasetLoaderIT {
  private static final int ITEMS = 24_000;

  /** No test changes the dataset, so it is stored once. */
  @AutoClose private static EmbeddedTestStores stores;

  private static String id;

  @TempDir Path folder;

  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private RedisCache redis;
  private DatasetCatalog catalog;
  private BlobCache cache;
  private DatasetLoader source;

  @BeforeAll
  static void store(@TempDir Path folder) throws IOException {
    stores = TestStores.embedded();
    id = ingest(folder, "set", ITEMS, 1);
  }

  @BeforeEach
  void connect(RealServices services) {
    services.inRedis(connection -> connection.sync().flushall());
    redis = services.redis(meters);
    BlobStore blobs = stores.blobs(Clock.systemUTC(), meters);
    DatasetTable table = stores.stores().datasets();
    catalog = new DatasetCatalog(table, blobs);
    cache = new BlobCache(redis, blobs, meters);
    source = new DatasetLoader(catalog, cache, new DatasetMemoryLimits(1L << 30, 32), folder);
  }

  private static String ingest(Path folder, String name, int items, int seed) throws IOException {
    BlobStore blobs = stores.stores().blobs();
    DatasetsService datasets =
        new DatasetsService(
            stores.stores().datasets(),
            blobs,
            new BlobCache(stores.stores().cache(), blobs, new SimpleMeterRegistry()),
            new MnistFinder(
                Optional.empty(), folder.resolve("cache"), List.of(), new Downloader(Map.of())),
            new SyntheticDigitDataset(new EmptyItemSource(), new EmptyItemSource()),
            dataset -> List.of(),
            FreeDiskCheck.of(folder, 0),
            view -> {},
            Clock.systemUTC());
    Path images = IdxFixture.images(folder.resolve("images"), items, seed);
    Path labels = IdxFixture.labels(folder.resolve("labels"), items);
    return datasets
        .add(
            new DatasetUpload(
                name,
                new DatasetUpload.Content.Idx(images, labels, null, null, ""),
                UploadOptions.NONE,
                false,
                null))
        .id();
  }

  @AfterEach
  void disconnect() {
    source.close();
    redis.close();
  }

  @Test
  void loadsADatasetFirstFromTheStoreThenFromRedis() {
    List<Integer> progress = new ArrayList<>();

    LoadedDataset first =
        source.load(id, (chunks, total) -> progress.add(chunks), ChunkReadRetryPolicy.NO_RETRY);

    int chunks = first.manifest().chunks();
    assertThat(first.training()).isInstanceOf(InMemorySplitData.class);
    assertThat(first.training().items()).isEqualTo(first.manifest().training().items());
    assertThat(first.validation().items()).isEqualTo(first.manifest().validation().items());
    assertThat(first.test().items()).isEqualTo(first.manifest().test().items());
    assertThat(progress).hasSize(chunks).last().isEqualTo(chunks);
    assertThat(first.reads().misses()).isEqualTo(chunks);
    org.awaitility.Awaitility.await()
        .untilAsserted(() ->
            assertThat(
                    source
                        .load(id, (done, total) -> {}, ChunkReadRetryPolicy.NO_RETRY)
                        .reads()
                        .hits())
                .isEqualTo(chunks));
  }

  @Test
  void streamsADatasetAboveTheMemoryLimit() {
    try (DatasetLoader small =
        new DatasetLoader(catalog, cache, new DatasetMemoryLimits(0, 1), folder)) {
      LoadedDataset loaded = small.load(id, (chunks, total) -> {}, ChunkReadRetryPolicy.NO_RETRY);

      assertThat(loaded.training()).isInstanceOf(StreamedSplitData.class);
      assertThat(loaded.reads().misses()).isZero();
      assertThat(loaded.training().items()).isEqualTo(loaded.manifest().training().items());
    }
  }

  @Test
  void streamsTheSameItemsAsItHoldsAlthoughItReusesArrays() throws IOException {
    List<Integer> held =
        itemHashes(
            source
                .load(id, (chunks, total) -> {}, ChunkReadRetryPolicy.NO_RETRY)
                .training()
                .inOrder());
    Path temporary = folder.resolve("temporary");
    try (DatasetLoader small =
        new DatasetLoader(catalog, cache, new DatasetMemoryLimits(0, 2), temporary)) {
      SplitData streamed =
          small.load(id, (chunks, total) -> {}, ChunkReadRetryPolicy.NO_RETRY).training();

      assertThat(itemHashes(streamed.inOrder())).isEqualTo(held);
      assertThat(itemHashes(streamed.shuffled(7, 1)).stream().sorted().toList())
          .isEqualTo(held.stream().sorted().toList());
      assertThat(temporary).isEmptyDirectory();
    }
  }

  @Test
  void aHelperGetsTheOrderOfTheOwnerUnlessItHasTooLittleMemory() throws IOException {
    try (DatasetLoader small =
        new DatasetLoader(catalog, cache, new DatasetMemoryLimits(0, 2), folder)) {
      LoadedDataset owned = small.load(id, (chunks, total) -> {}, ChunkReadRetryPolicy.NO_RETRY);

      SplitData helped = loadTraining(source, owned.manifest(), 2).orElseThrow();

      assertThat(itemHashes(helped.shuffled(7, 1)))
          .isEqualTo(itemHashes(owned.training().shuffled(7, 1)));
      assertThat(loadTraining(small, owned.manifest(), 3)).isEmpty();
      assertThat(loadTraining(small, owned.manifest(), 0)).isEmpty();
    }
  }

  private static List<Integer> itemHashes(BatchLoader stream) throws IOException {
    List<Integer> hashes = new ArrayList<>();
    Batch batch = new Batch(1, IntStream.range(0, 28 * 28).toArray());
    try (stream) {
      while (stream.next(batch)) {
        hashes.add(31 * Arrays.hashCode(batch.features()) + batch.classOf(0));
      }
    }
    return hashes;
  }

  @Test
  void continuesLoadingWhenRedisStops(RealServices services) {
    try {
      LoadedDataset loaded =
          source.load(
              id,
              (chunks, total) -> {
                if (chunks == 1) {
                  services.stopRedis();
                }
              },
              ChunkReadRetryPolicy.NO_RETRY);

      assertThat(loaded.training().items()).isEqualTo(loaded.manifest().training().items());
    } finally {
      services.startRedis();
    }
  }

  @Test
  void namesTheDamagedChunk() throws IOException {
    String own = ingest(folder, "damaged", 600, 2);
    DatasetManifest manifest = catalog.manifest(own);
    String chunk = manifest.validation().chunks().get(0);
    stores.damage(chunk);

    assertThatThrownBy(() -> source.load(own, (chunks, total) -> {}, ChunkReadRetryPolicy.NO_RETRY))
        .isInstanceOf(CorruptDatasetException.class)
        .hasMessageContaining("Chunk 1 of the validation split")
        .hasMessageContaining(chunk);
  }

  @Test
  void anExceptionFromTheListenerEndsTheLoading() {
    assertThatThrownBy(() ->
            source.load(
                id,
                (chunks, total) -> {
                  throw new IllegalStateException("cancelled");
                },
                ChunkReadRetryPolicy.NO_RETRY))
        .hasMessage("cancelled");
  }

  @Test
  void reportsAMissingDataset() {
    assertThatThrownBy(
            () -> source.load("0".repeat(64), (chunks, total) -> {}, ChunkReadRetryPolicy.NO_RETRY))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.DATASET_NOT_FOUND));
  }

  private static Optional<SplitData> loadTraining(
      DatasetLoader loader, DatasetManifest manifest, int window) {
    return loader.loadTraining(
        manifest,
        split -> loader.chunks(manifest, split, ChunkReadRetryPolicy.NO_RETRY),
        window,
        (chunks, total) -> {});
  }
}
