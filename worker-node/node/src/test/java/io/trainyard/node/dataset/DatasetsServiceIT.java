package io.trainyard.node.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.dataset.WarmAnswer;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.Split;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.testing.IdxFixture;
import io.trainyard.store.blob.BlobRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How datasets are stored, and what a failure leaves behind. */
@Tag("long")
class DatasetsServiceIT extends DatasetsServiceFixture {
  private static final int ITEM = 784 + 2;
  private static final int PER_CHUNK = 5_000_000 / ITEM;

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
  void storesNothingFromInvalidFiles() throws IOException {
    DatasetUpload good = upload("broken", 3000, 9);
    byte[] images = Files.readAllBytes(idx(good).trainImages());
    Path cut = Files.write(folder.resolve("cut"), java.util.Arrays.copyOf(images, 100_000));
    Path few = IdxFixture.labels(folder.resolve("few"), 2999);

    for (DatasetUpload bad :
        List.of(
            new DatasetUpload(
                "broken",
                new DatasetUpload.Content.Idx(cut, idx(good).trainLabels(), null, null, ""),
                UploadOptions.NONE,
                false,
                null),
            new DatasetUpload(
                "broken",
                new DatasetUpload.Content.Idx(idx(good).trainImages(), few, null, null, ""),
                UploadOptions.NONE,
                false,
                null),
            new DatasetUpload(
                "broken",
                new DatasetUpload.Content.Idx(
                    idx(good).trainLabels(), idx(good).trainImages(), null, null, ""),
                UploadOptions.NONE,
                false,
                null))) {
      assertCode(ErrorCode.INVALID_DATASET, () -> datasets.add(bad));
    }

    assertThat(blobRecords()).isZero();
    assertThat(blobFiles()).isZero();
    assertThat(stores.stores().datasets().all().size()).isZero();
    assertThat(folder.resolve("staging")).isEmptyDirectory();
  }

  @Test
  void rejectsADatasetWhenTheDiskIsNearlyFull() throws IOException {
    DatasetsService full = service(stores.stores().datasets(), Long.MAX_VALUE);
    DatasetUpload upload = upload("no room", 100, 10);

    assertCode(ErrorCode.INSUFFICIENT_STORAGE, () -> full.add(upload));

    assertThat(blobRecords()).isZero();
  }

  @Test
  void leavesNothingWhenTheDiskBecomesFullWhileStoring() throws IOException {
    AtomicInteger looks = new AtomicInteger();
    long least = 1_000_000_000;
    FreeDiskCheck filling =
        new FreeDiskCheck(
            folder.resolve("staging"),
            least,
            of -> looks.incrementAndGet() < 3 ? 2 * least : least / 2);
    DatasetsService service = service(stores.stores().datasets(), filling);
    DatasetUpload upload = upload("fills", 4 * PER_CHUNK, 15);

    assertThatThrownBy(() -> service.add(upload))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.INSUFFICIENT_STORAGE))
        .hasMessageContaining("500 MB are free")
        .hasMessageContaining("Make room");

    assertThat(looks.get()).isGreaterThanOrEqualTo(3);
    assertThat(blobRecords()).isZero();
    assertThat(blobFiles()).isZero();
    assertThat(service.list().datasets()).isEmpty();
    assertThat(service.storing()).isEmpty();
    assertThat(folder.resolve("staging")).isEmptyDirectory();
  }

  @Test
  void reportsProgressWhileStoring() throws IOException {
    List<String> progress = new CopyOnWriteArrayList<>();
    DatasetsService[] service = new DatasetsService[1];
    FreeDiskCheck watched =
        new FreeDiskCheck(
            folder.resolve("staging"),
            1,
            of -> {
              service[0].storing().forEach(storing -> progress.add(storing.words()));
              return Long.MAX_VALUE;
            });
    service[0] = service(stores.stores().datasets(), watched);
    int items = 3 * PER_CHUNK;

    service[0].add(upload("watched", items, 16));

    assertThat(progress)
        .contains("reading its files")
        .anyMatch(text -> text.endsWith("of 19,083 items"));
    assertThat(service[0].storing()).isEmpty();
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
            io.trainyard.contract.dataset.UploadOptions.NONE,
            false,
            null);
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
    assertThat(catalog.referencedBlobs()).hasSize((int) blobRecords());
    datasets.remove("numbers");
    assertThat(blobRecords()).isZero();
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
