package io.trainyard.node.master;

import io.trainyard.contract.dataset.ChunkMap;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.Storing;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.dataset.VersionAnswer;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.contract.dataset.WarmAnswer;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.Split;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.service.Datasets;
import io.trainyard.node.service.MnistSourceChoice;
import io.trainyard.node.service.UploadedFile;
import io.trainyard.node.testing.SampleRecords;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Datasets by name, by default with 1,000 items like MNIST's. For one thread. */
public final class InMemoryDatasets implements Datasets {
  final Map<String, String> idByName = new HashMap<>(Map.of("mnist", "dataset"));
  Runnable onFind = () -> {};
  @Nullable String kind;
  long trainingItems = 1_000;
  long validationItems = 200;
  @Nullable NumberLabel numberLabel;
  @Nullable TagLabel tagLabel;
  List<Integer> itemShape = List.of(28, 28, 1);
  int classes = 10;
  int mirrorTests;

  /** If there are any, the only dataset; the newest first. */
  List<DatasetView> versions = List.of();

  /** Of each split; without any, no run gets folds. */
  long itemsInManifest;

  @Override
  public DatasetView find(String ref) {
    onFind.run();
    if (!versions.isEmpty()) {
      return versions.stream()
          .filter(view -> List.of(view.name(), view.versionName(), view.id()).contains(ref))
          .findFirst()
          .orElseThrow();
    }
    String id = idByName.getOrDefault(ref, idByName.containsValue(ref) ? ref : null);
    if (id == null) {
      throw new TrainyardException(ErrorCode.DATASET_NOT_FOUND, "There is no dataset " + ref + ".");
    }
    return new DatasetView(
        id,
        ref,
        "test",
        false,
        Instant.EPOCH,
        itemShape,
        classes,
        List.of(),
        trainingItems,
        validationItems,
        100,
        1,
        1,
        1,
        1,
        List.of(),
        Objects.requireNonNullElse(kind, DatasetManifest.IMAGE_CLASSIFICATION),
        List.of(),
        List.of(),
        List.of(),
        numberLabel,
        null,
        null,
        tagLabel,
        null,
        null,
        null,
        null);
  }

  @Override
  public Optional<Planned> planned(String id) {
    return id.equals("upload")
        ? Optional.of(new Planned(find("mnist"), manifest(id)))
        : Optional.empty();
  }

  @Override
  public boolean isMirrorSymmetric(String id) {
    mirrorTests++;
    return !id.equals("arrows");
  }

  @Override
  public List<DatasetView> versions(String ref) {
    return versions.isEmpty() ? List.of(find(ref)) : versions;
  }

  @Override
  public ChunkMap chunks(String ref) {
    throw new UnsupportedOperationException();
  }

  @Override
  public SampleList items(String ref, Split split, List<Long> positions, int pictureSide) {
    throw new UnsupportedOperationException();
  }

  @Override
  public SampleList samples(String ref) {
    throw new UnsupportedOperationException();
  }

  @Override
  public StoreAnswer storeMnist(MnistSourceChoice source) {
    throw new UnsupportedOperationException();
  }

  @Override
  public StoreAnswer add(DatasetUpload upload) {
    throw new UnsupportedOperationException();
  }

  @Override
  public VersionAnswer addVersion(
      String base, VersionRequest changes, List<UploadedFile> files, Path scratch) {
    throw new UnsupportedOperationException();
  }

  @Override
  public DatasetList list() {
    throw new UnsupportedOperationException();
  }

  @Override
  public List<Storing> storing() {
    return List.of();
  }

  @Override
  public DatasetManifest manifest(String id) {
    DatasetSplit split = new DatasetSplit(itemsInManifest, List.of());
    if (numberLabel != null) {
      return SampleRecords.datasetManifest(
          DatasetManifest.IMAGE_CLASSIFICATION,
          itemShape,
          1,
          List.of("weight"),
          false,
          null,
          null,
          split,
          split,
          split,
          new PicturePreparation(
              PicturePreparation.Fit.PAD, null, numberLabel, null, null, null, null));
    }
    if (DatasetManifest.TABULAR_CLASSIFICATION.equals(kind)) {
      return SampleRecords.datasetManifest(
          DatasetManifest.TABULAR_CLASSIFICATION,
          itemShape,
          classes,
          List.of(),
          false,
          null,
          null,
          split,
          split,
          split,
          null);
    }
    return DatasetManifest.ofPictures(itemShape, List.of(), false, split, split, split);
  }

  @Override
  public void remove(String ref) {
    throw new UnsupportedOperationException();
  }

  @Override
  public WarmAnswer warm(String ref) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void checkRoomFor(DatasetManifest manifest, Embedding embedding) {}
}
