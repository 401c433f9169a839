package io.trainyard.node.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.WarmAnswer;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.Split;
import io.trainyard.node.cache.BlobCache;
import io.trainyard.node.cache.RedisCache;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.store.BlobRecord;
import io.trainyard.node.store.BlobStore;
import io.trainyard.node.store.CassandraSession;
import io.trainyard.node.store.DatasetTable;
import io.trainyard.node.testing.CassandraTables;
import io.trainyard.node.testing.IdxFixture;
import io.trainyard.node.testing.RealServices;
import io.trainyard.node.testing.RealServicesExtension;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(RealServicesExtension.class)
@SuppressWarnings("NullAway.Init")
class DatasetsServiceIT {
  private static final int ITEM = 784 + 2;
  private static final int PER_CHUNK = 5_000_000 / ITEM;

  @TempDir Path folder;

  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private final List<String> users = new ArrayList<>();
  private CassandraSession session;
  private RedisCache redis;
  private BlobStore blobs;
  private DatasetCatalog catalog;
  private DatasetsService datasets;

  @BeforeEach
  void connect(RealServices services) {
    session = services.cassandra(meters);
    CassandraTables.truncate(session, "datasets", "blobs", "blob_parts");
    redis = services.redis(meters);
    blobs = new BlobStore(session, Clock.systemUTC(), meters);
    DatasetTable table = new DatasetTable(session);
    catalog = new DatasetCatalog(table, blobs);
    datasets = service(table, StagingConfig.DEFAULT_MIN_FREE_BYTES / 1000);
  }

  private DatasetsService service(DatasetTable table, long minFreeBytes) {
    return service(table, new StagingConfig(folder.resolve("staging"), minFreeBytes));
  }

  private DatasetsService service(DatasetTable table, StagingConfig config) {
    return new DatasetsService(
        table,
        blobs,
        new BlobCache(redis, blobs, meters),
        new MnistFinder(Optional.empty(), folder.resolve("cache"), List.of()),
        new SyntheticDigitDataset(new GeneratedItems(700, 1), new GeneratedItems(100, 2)),
        dataset -> users,
        config,
        Clock.systemUTC());
  }

  @AfterEach
  void disconnect() {
    redis.close();
    session.close();
  }

  /** Items that a formula generates. */
  private record GeneratedItems(long items, int seed) implements IndexedItems {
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

  private DatasetUpload upload(String name, int items, long seed) throws IOException {
    return DatasetUpload.idx(
        name,
        IdxFixture.images(folder.resolve("images-" + seed), items, seed),
        IdxFixture.labels(folder.resolve("labels-" + seed), items),
        null,
        null);
  }

  private static DatasetUpload.Content.Idx idx(DatasetUpload upload) {
    return (DatasetUpload.Content.Idx) upload.content();
  }

  private long rows(String table) {
    CqlSession driver = session.driver();
    String key = table.equals("blob_parts") ? "blob_id, part" : "id";
    return driver.execute("SELECT %s FROM trainyard.%s".formatted(key, table)).all().size();
  }

  @Test
  void fillsEveryChunkExceptTheLastOfASplit() throws IOException {
    int items = 3 * PER_CHUNK + 1000;

    StoreAnswer answer = datasets.add(upload("many", items, 1));

    DatasetManifest manifest = catalog.manifest(answer.id());
    assertThat(answer.status()).isEqualTo("stored");
    assertThat(manifest.items()).isEqualTo(items);
    // Each of the ten classes has its share of test items.
    assertThat(manifest.test().items()).isBetween(items / 6 - 10L, items / 6 + 10L);
    assertThat(manifest.training().chunks()).hasSize(3);
    for (DatasetSplit split :
        List.of(manifest.training(), manifest.validation(), manifest.test())) {
      assertChunksAreFull(split);
    }
    assertThat(folder.resolve("staging")).isEmptyDirectory();
  }

  private void assertChunksAreFull(DatasetSplit split) {
    long left = split.items();
    for (String chunk : split.chunks()) {
      BlobRecord blob = blobs.find(chunk).orElseThrow();
      assertThat(blob.rawBytes()).isEqualTo(Math.min(left, PER_CHUNK) * ITEM);
      assertThat(blob.storedBytes()).isLessThan(blob.rawBytes());
      left -= PER_CHUNK;
    }
    assertThat(left).isLessThanOrEqualTo(0);
  }

  @Test
  void mixesTheClassesOfASortedDataset() throws IOException {
    StoreAnswer answer = datasets.add(upload("sorted", 3000, 2));

    String first = catalog.manifest(answer.id()).training().chunks().get(0);
    ByteBuffer raw = blobs.readRaw(first).orElseThrow();
    long classes =
        Stream.iterate(0, i -> i + 1).limit(50).map(i -> raw.getShort(i * ITEM)).distinct().count();
    assertThat(classes).isGreaterThanOrEqualTo(8);
  }

  @Test
  void findsADatasetByIdPrefixOrName() throws IOException {
    StoreAnswer answer = datasets.add(upload("  by name ", 100, 3));

    DatasetView view = datasets.find("by name");
    assertThat(view.id()).isEqualTo(answer.id());
    assertThat(datasets.find(answer.id())).isEqualTo(view);
    assertThat(datasets.find(answer.id().substring(0, 4))).isEqualTo(view);
    assertThat(datasets.list().datasets()).containsExactly(view);
    assertCode(ErrorCode.DATASET_NOT_FOUND, () -> datasets.find(answer.id().substring(0, 3)));
    assertCode(ErrorCode.DATASET_NOT_FOUND, () -> datasets.find("mnist"));
  }

  private static void assertCode(
      ErrorCode code, org.assertj.core.api.ThrowableAssert.ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            TrainyardException.class, e -> assertThat(e.code()).isEqualTo(code));
  }

  @Test
  void concurrentUploadsOfTheSameFilesGiveOneDataset() throws IOException {
    DatasetUpload one = upload("twice", 20_000, 4);

    CompletableFuture<StoreAnswer> other = CompletableFuture.supplyAsync(() -> datasets.add(one));
    StoreAnswer mine = datasets.add(one);

    assertThat(Stream.of(mine, other.join()).map(StoreAnswer::status))
        .containsExactlyInAnyOrder("stored", "present");
    assertThat(other.join().id()).isEqualTo(mine.id());
    assertThat(datasets.list().datasets()).hasSize(1);
    assertThat(meters.counter("trainyard.blobs.written", "outcome", "stored").count())
        .isEqualTo(mine.chunks() + 1);
  }

  @Test
  void recognisesTheSameItemsInOtherFiles() throws IOException {
    DatasetUpload plain = upload("plain", 2000, 5);
    Path packed = folder.resolve("images.gz");
    try (var out = new java.util.zip.GZIPOutputStream(Files.newOutputStream(packed))) {
      Files.copy(idx(plain).trainImages(), out);
    }
    StoreAnswer first = datasets.add(plain);

    StoreAnswer second =
        datasets.add(DatasetUpload.idx("other", packed, idx(plain).trainLabels(), null, null));

    assertThat(second.status()).isEqualTo("present");
    assertThat(second.id()).isEqualTo(first.id());
    assertThat(second.name()).isEqualTo("plain");
    assertThat(second.otherName()).isEqualTo("other");
    assertThat(datasets.find("other").id()).isEqualTo(first.id());
  }

  @Test
  void aDatasetStaysUntilItsLastNameIsRemoved() throws IOException {
    String id = datasets.add(upload("one", 100, 17)).id();
    StoreAnswer again = datasets.add(upload("two", 100, 17));
    datasets.add(upload("taken", 100, 18));

    assertThat(again.status()).isEqualTo("present");
    assertThat(again.otherName()).isEqualTo("two");
    assertThat(datasets.add(upload("two", 100, 17)).otherName()).isEqualTo("two");
    assertThat(datasets.find("two").otherNames()).containsExactly("two");
    DatasetUpload taken = upload("taken", 100, 17);
    assertCode(ErrorCode.NAME_TAKEN, () -> datasets.add(taken));
    DatasetUpload other = upload("two", 100, 19);
    assertCode(ErrorCode.NAME_TAKEN, () -> datasets.add(other));

    datasets.remove("one");
    assertCode(ErrorCode.DATASET_NOT_FOUND, () -> datasets.find("one"));
    assertThat(datasets.find(id).name()).isEqualTo("two");
    datasets.remove("two");
    assertCode(ErrorCode.DATASET_NOT_FOUND, () -> datasets.find(id));
  }

  @Test
  void rejectsATakenNameAndLeavesNoBlobs() throws IOException {
    datasets.add(upload("mine", 500, 6));
    long before = rows("blobs");

    DatasetUpload other = upload("mine", 500, 7);
    assertCode(ErrorCode.NAME_TAKEN, () -> datasets.add(other));

    assertThat(rows("blobs")).isEqualTo(before);
    assertThat(datasets.list().datasets()).hasSize(1);
  }

  @Test
  void rejectsNamesThatCannotBePrinted() throws IOException {
    for (String name : List.of("", "  ", "a\nb", "\u001b[31m", "x".repeat(81), "\u202eabc")) {
      DatasetUpload upload = upload(name, 100, 8);
      assertCode(ErrorCode.INVALID_REQUEST, () -> datasets.add(upload));
    }
  }

  @Test
  void storesNothingFromInvalidFiles() throws IOException {
    DatasetUpload good = upload("broken", 3000, 9);
    byte[] images = Files.readAllBytes(idx(good).trainImages());
    Path cut = Files.write(folder.resolve("cut"), java.util.Arrays.copyOf(images, 100_000));
    Path few = IdxFixture.labels(folder.resolve("few"), 2999);

    for (DatasetUpload bad :
        List.of(
            DatasetUpload.idx("broken", cut, idx(good).trainLabels(), null, null),
            DatasetUpload.idx("broken", idx(good).trainImages(), few, null, null),
            DatasetUpload.idx(
                "broken", idx(good).trainLabels(), idx(good).trainImages(), null, null))) {
      assertCode(ErrorCode.INVALID_DATASET, () -> datasets.add(bad));
    }

    assertThat(rows("blobs")).isZero();
    assertThat(rows("blob_parts")).isZero();
    assertThat(rows("datasets")).isZero();
    assertThat(folder.resolve("staging")).isEmptyDirectory();
  }

  @Test
  void rejectsADatasetWhenTheDiskIsNearlyFull() throws IOException {
    DatasetsService full = service(new DatasetTable(session), Long.MAX_VALUE);
    DatasetUpload upload = upload("no room", 100, 10);

    assertCode(ErrorCode.INSUFFICIENT_STORAGE, () -> full.add(upload));

    assertThat(rows("blobs")).isZero();
  }

  @Test
  void leavesNothingWhenTheDiskBecomesFullWhileStoring() throws IOException {
    AtomicInteger looks = new AtomicInteger();
    long least = 1_000_000_000;
    StagingConfig filling =
        new StagingConfig(
            folder.resolve("staging"),
            least,
            of -> looks.incrementAndGet() < 3 ? 2 * least : least / 2);
    DatasetsService service = service(new DatasetTable(session), filling);
    DatasetUpload upload = upload("fills", 4 * PER_CHUNK, 15);

    assertThatThrownBy(() -> service.add(upload))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.INSUFFICIENT_STORAGE))
        .hasMessageContaining("500 MB are free")
        .hasMessageContaining("Make room");

    assertThat(looks.get()).isGreaterThanOrEqualTo(3);
    assertThat(rows("blobs")).isZero();
    assertThat(rows("blob_parts")).isZero();
    assertThat(service.list().datasets()).isEmpty();
    assertThat(service.storing()).isEmpty();
    assertThat(folder.resolve("staging")).isEmptyDirectory();
  }

  @Test
  void reportsProgressWhileStoring() throws IOException {
    List<String> progress = new CopyOnWriteArrayList<>();
    DatasetsService[] service = new DatasetsService[1];
    StagingConfig watched =
        new StagingConfig(
            folder.resolve("staging"),
            1,
            of -> {
              service[0].storing().forEach(storing -> progress.add(storing.words()));
              return Long.MAX_VALUE;
            });
    service[0] = service(new DatasetTable(session), watched);
    int items = 3 * PER_CHUNK;

    service[0].add(upload("watched", items, 16));

    assertThat(progress)
        .contains("reading its files")
        .anyMatch(text -> text.endsWith("of 19,083 items"));
    assertThat(service[0].storing()).isEmpty();
  }

  @Test
  void doesNotRemoveADatasetInUse() throws IOException {
    String id = datasets.add(upload("used", 100, 11)).id();
    users.add("run-7");

    assertThatThrownBy(() -> datasets.remove("used"))
        .isInstanceOfSatisfying(
            TrainyardException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.IN_USE))
        .hasMessageContaining("run-7");

    assertThat(datasets.find(id).name()).isEqualTo("used");
  }

  @Test
  void removesADatasetWithItsUnsharedChunks() throws IOException {
    datasets.add(upload("kept", 600, 12));
    long before = rows("blob_parts");
    datasets.add(upload("gone", 600, 13));

    datasets.remove("gone");

    assertThat(datasets.list().datasets()).extracting(DatasetView::name).containsExactly("kept");
    assertThat(rows("blob_parts")).isEqualTo(before);
    assertThat(datasets.add(upload("gone", 600, 13)).status()).isEqualTo("stored");
  }

  @Test
  void warmLoadsTheChunksIntoRedis() throws IOException {
    datasets.add(upload("warm", 20_000, 14));

    WarmAnswer first = datasets.warm("warm");
    WarmAnswer second = datasets.warm("warm");

    assertThat(first.hits()).isZero();
    assertThat(first.misses()).isEqualTo(first.chunks());
    assertThat(second.hits()).isEqualTo(first.chunks());
    assertThat(second.bytes()).isEqualTo(datasets.find("warm").storedBytes());
  }

  @Test
  void storesTheSyntheticDigitsUnderTheirOwnName() {
    StoreAnswer answer = datasets.storeMnist(io.trainyard.node.service.MnistSourceChoice.SYNTHETIC);

    assertThat(answer.synthetic()).isTrue();
    assertThat(datasets.find("synthetic-digits").testItems()).isEqualTo(100);
    assertThat(datasets.storeMnist(io.trainyard.node.service.MnistSourceChoice.SYNTHETIC).status())
        .isEqualTo("present");
  }

  @Test
  void storesATableAndReportsTheCopiesOfItsChunks() throws IOException {
    StringBuilder rows = new StringBuilder("size,weight,kind\n");
    for (int i = 0; i < 600; i++) {
      rows.append(i * 7 % 600)
          .append(',')
          .append(i * 11 % 600 * 0.5)
          .append(i % 2 == 0 ? ",even\n" : ",odd\n");
    }
    Path file = Files.writeString(folder.resolve("t.csv"), rows);
    DatasetUpload upload =
        new DatasetUpload(
            "numbers",
            new DatasetUpload.Content.Csv(
                new io.trainyard.node.service.UploadedFile(file, "t.csv"), null),
            io.trainyard.contract.dataset.UploadOptions.NONE);
    String staged = datasets.uploads().stage(upload).id();

    StoreAnswer stored =
        datasets.uploads().publish(staged, io.trainyard.contract.dataset.PublishRequest.STRICT);

    DatasetManifest manifest = catalog.manifest(stored.id());
    assertThat(manifest.numberFormat()).isEqualTo(io.trainyard.contract.dataset.NumberFormat.FLOAT);
    assertThat(manifest.features()).extracting("name").containsExactly("size", "weight");
    assertThat(datasets.find("numbers").classItems()).containsExactly(300L, 300L);
    assertThat(datasets.samples("numbers").samples()).hasSize(30);
    // The staged upload has taken the file.
    Files.writeString(file, rows);
    assertThat(datasets.add(upload).status()).isEqualTo("present");
    datasets.warm("numbers");
    var map = datasets.chunks("numbers");
    assertThat(map.redis()).isTrue();
    assertThat(map.chunks())
        .hasSize(3)
        .allSatisfy(chunk -> assertThat(chunk.cached()).isTrue())
        .allSatisfy(chunk -> assertThat(chunk.copies()).isEqualTo(map.replicas()));
    assertThat(folder.resolve("staging")).isEmptyDirectory();
    assertThat(datasets.items("numbers", Split.TEST, List.of(7L), 256).samples().get(0).cells())
        .containsOnlyKeys("size", "weight", "kind");
    assertThat(catalog.referencedBlobs()).hasSize((int) rows("blobs"));
    datasets.remove("numbers");
    assertThat(rows("blobs")).isZero();
  }

  @Test
  void explainsWhatToDoWhenMnistIsNotFound() {
    assertThatThrownBy(() -> datasets.storeMnist(io.trainyard.node.service.MnistSourceChoice.AUTO))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.MNIST_UNAVAILABLE))
        .hasMessageContaining("TRAINYARD_MNIST_DIR")
        .hasMessageContaining("source=synthetic");
  }
}
