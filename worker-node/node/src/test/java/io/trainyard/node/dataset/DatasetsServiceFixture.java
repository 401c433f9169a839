package io.trainyard.node.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.node.cache.BlobCache;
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
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The service of datasets on empty embedded stores, with a real Redis as their cache. */
@ExtendWith(RealServicesExtension.class)
@SuppressWarnings("NullAway.Init")
public abstract class DatasetsServiceFixture {
  @TempDir public Path folder;
  final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  final List<String> users = new ArrayList<>();
  @AutoClose final EmbeddedTestStores stores = TestStores.embedded();
  private RedisCache redis;
  public BlobStore blobs;
  public DatasetCatalog catalog;
  public DatasetsService datasets;

  @BeforeEach
  void connect(RealServices services) {
    redis = services.redis(meters);
    blobs = stores.blobs(Clock.systemUTC(), meters);
    DatasetTable table = stores.stores().datasets();
    catalog = new DatasetCatalog(table, blobs);
    datasets = service(table, FreeDiskCheck.DEFAULT_MIN_FREE_BYTES / 1000);
  }

  DatasetsService service(DatasetTable table, long minFreeBytes) {
    return service(table, FreeDiskCheck.of(folder.resolve("staging"), minFreeBytes));
  }

  DatasetsService service(DatasetTable table, FreeDiskCheck config) {
    return new DatasetsService(
        table,
        blobs,
        new BlobCache(redis, blobs, meters),
        new MnistFinder(
            Optional.empty(), folder.resolve("cache"), List.of(), new Downloader(Map.of())),
        new SyntheticDigitDataset(new GeneratedItems(700, 1), new GeneratedItems(100, 2)),
        dataset -> users,
        config,
        view -> {},
        Clock.systemUTC());
  }

  @AfterEach
  void disconnect() {
    redis.close();
  }

  /** Items that a formula generates. */
  record GeneratedItems(long items, int seed) implements IndexedItems {
    @Override
    public ItemShape itemShape() {
      return ItemShape.of(28, 28);
    }

    @Override
    public int classes() {
      return 10;
    }

    @Override
    public void read(long index, ByteBuffer into) {
      for (int i = 0; i < 784; i++) {
        into.put((byte) (index * seed + i));
      }
    }

    @Override
    public int label(long index) {
      return (int) (index % 10);
    }
  }

  public DatasetUpload upload(String name, int items, long seed) throws IOException {
    return new DatasetUpload(
        name,
        new DatasetUpload.Content.Idx(
            IdxFixture.images(folder.resolve("images-" + seed), items, seed),
            IdxFixture.labels(folder.resolve("labels-" + seed), items),
            null,
            null,
            ""),
        UploadOptions.NONE,
        false,
        null);
  }

  static DatasetUpload.Content.Idx idx(DatasetUpload upload) {
    return (DatasetUpload.Content.Idx) upload.content();
  }

  public long blobRecords() {
    return blobs.all().size();
  }

  long blobFiles() {
    return stores.blobFiles().size();
  }

  public static void assertCode(
      ErrorCode code, org.assertj.core.api.ThrowableAssert.ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            TrainyardException.class, e -> assertThat(e.code()).isEqualTo(code));
  }
}
