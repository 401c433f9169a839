package io.trainyard.node.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How datasets are named, found, recognised and removed. */
@Tag("long")
class DatasetNamesIT extends DatasetsServiceFixture {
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

  @Test
  void concurrentUploadsOfTheSameFilesGiveOneDataset() throws IOException {
    DatasetUpload one = upload("twice", 20_000, 4);

    CompletableFuture<StoreAnswer> other =
        CompletableFuture.supplyAsync(() -> datasets.add(one), DaemonThreads.perTask("test"));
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
        datasets.add(
            new DatasetUpload(
                "other",
                new DatasetUpload.Content.Idx(packed, idx(plain).trainLabels(), null, null, ""),
                UploadOptions.NONE,
                false,
                null));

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
    long before = blobRecords();

    DatasetUpload other = upload("mine", 500, 7);
    assertCode(ErrorCode.NAME_TAKEN, () -> datasets.add(other));

    assertThat(blobRecords()).isEqualTo(before);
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
    long before = blobFiles();
    datasets.add(upload("gone", 600, 13));

    datasets.remove("gone");

    assertThat(datasets.list().datasets()).extracting(DatasetView::name).containsExactly("kept");
    assertThat(blobFiles()).isEqualTo(before);
    assertThat(datasets.add(upload("gone", 600, 13)).status()).isEqualTo("stored");
  }
}
