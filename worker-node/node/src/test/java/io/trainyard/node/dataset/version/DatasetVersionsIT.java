package io.trainyard.node.dataset.version;

import static io.trainyard.node.dataset.VersionsFixture.correct;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.AllowedChanges;
import io.trainyard.contract.dataset.Correction;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.dataset.DatasetsServiceFixture;
import io.trainyard.node.dataset.ImportableDataset;
import io.trainyard.node.service.MnistSourceChoice;
import io.trainyard.store.blob.Checksums;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How versions are named, published, removed and imported. */
@Tag("long")
class DatasetVersionsIT extends DatasetsServiceFixture {
  private DatasetView leaveOut(String base, long index, @Nullable String onto) {
    Correction one = new Correction("training", index, null, null, Correction.LEAVE_OUT, null);
    VersionRequest request = new VersionRequest(List.of(one), null, null, onto, null);
    return datasets.addVersion(base, request, List.of(), scratch()).dataset();
  }

  private Path scratch() {
    try {
      return Files.createTempDirectory(folder, "scratch");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<DatasetView> threeVersions() throws IOException {
    DatasetView first = datasets.find(datasets.add(upload("d", 100, 3)).id());
    return List.of(first, leaveOut("d@1", 0, null), leaveOut("d@2", 0, null));
  }

  @Test
  void theNameMeansTheNewestAndARepeatedRequestItsFirstResult() throws IOException {
    List<DatasetView> all = threeVersions();

    assertThat(Stream.of("d@1", "d@2", "d").map(datasets::find)).isEqualTo(all);
    assertThat(leaveOut("d@1", 0, null)).isEqualTo(all.get(1));
    assertThat(leaveOut("d@1", 0, all.get(2).id())).isEqualTo(all.get(2));
    assertThat(datasets.add(upload("d", 100, 3)).id()).isEqualTo(all.get(0).id());
    assertThat(datasets.versions("d@1")).containsExactly(all.get(2), all.get(1), all.get(0));
    assertThat(datasets.list().datasets()).containsExactly(all.get(2));
    assertThat(datasets.list().earlierVersions()).hasSize(2).containsEntry(all.get(0).id(), "d@1");
    assertCode(ErrorCode.INVALID_REQUEST, () -> leaveOut("d", 0, null));
    assertCode(ErrorCode.INVALID_REQUEST, () -> leaveOut("d@3", 0, "d@2"));
    assertCode(ErrorCode.NAME_TAKEN, () -> datasets.add(upload("d", 100, 4)));
  }

  @Test
  void ofTwoSimultaneousChangesOneIsAConflictThatLeavesNothingBehind() throws IOException {
    datasets.add(upload("d", 100, 3));

    List<CompletableFuture<Object>> both =
        Stream.of(1, 2)
            .map(index ->
                CompletableFuture.<Object>supplyAsync(
                        () -> leaveOut("d@1", index, null), task -> new Thread(task).start())
                    .exceptionally(
                        e -> ((TrainyardException) Objects.requireNonNull(e.getCause())).code()))
            .toList();
    List<Object> results = both.stream().map(CompletableFuture::join).toList();

    assertThat(results).containsExactlyInAnyOrder(datasets.find("d@2"), ErrorCode.VERSION_CONFLICT);
    assertThat(blobRecords()).isEqualTo(catalog.referencedBlobs().size());
    assertThat(leaveOut("d@1", 1 + results.indexOf(ErrorCode.VERSION_CONFLICT), "d@2").items())
        .isEqualTo(98);
  }

  @Test
  void aVersionSaysWhatItAddsToTheStore() throws IOException {
    List<DatasetView> all = threeVersions();
    DatasetView last = all.get(2);

    // Its validation and test items are unchanged.
    assertThat(Objects.requireNonNull(last.version()).addedBytes())
        .isPositive()
        .isLessThan(last.storedBytes());
  }

  @Test
  void removesTheEndsOrAll() throws IOException {
    threeVersions();

    assertCode(ErrorCode.IN_USE, () -> datasets.remove("d@2"));
    datasets.remove("d@1");
    assertThat(leaveOut("d@3", 0, null).versionNumber()).isEqualTo(4);
    assertThat(blobRecords()).isEqualTo(catalog.referencedBlobs().size());
    datasets.remove("d");

    assertThat(catalog.list()).isEmpty();
    assertThat(blobRecords()).isZero();
  }

  @Test
  void anImportedVersionJoinsItsNameOnlyNextToAnother() throws IOException {
    List<DatasetView> all = threeVersions();
    Map<String, byte[]> copy = new HashMap<>();
    catalog
        .referencedBlobs()
        .forEach(id -> copy.put(id, Checksums.toArray(blobs.readRaw(id).orElseThrow())));
    List<ImportableDataset> exported = new ArrayList<>();
    for (DatasetView view : all) {
      exported.add(
          ImportableDataset.verify(
              view,
              Objects.requireNonNull(copy.get(view.id())),
              id -> Objects.requireNonNull(copy.get(id))));
    }
    datasets.remove("d");

    assertThat(Stream.of(1, 2, 0).map(at -> datasets.importDataset(exported.get(at)).name()))
        .containsOnly("d");
    datasets.remove("d@3");
    datasets.remove("d@2");
    assertThat(datasets.importDataset(exported.get(2)).name()).startsWith("d ");
  }

  @Test
  void syntheticDigitsHaveNoVersions() {
    String id = datasets.storeMnist(MnistSourceChoice.SYNTHETIC).id();

    assertThat(datasets.versionsWithAllowedChanges(id))
        .map(DatasetView::allowedChanges)
        .containsExactly(AllowedChanges.none(CodedReason.of(ReasonCode.CHANGE_BUILT_IN)));

    assertCode(
        ErrorCode.INVALID_DATASET,
        () ->
            datasets.addVersion(
                id,
                correct(new Correction("test", 0L, null, null, "confirm", null)),
                List.of(),
                scratch()));
  }
}
