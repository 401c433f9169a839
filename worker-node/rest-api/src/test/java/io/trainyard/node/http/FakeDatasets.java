package io.trainyard.node.http;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.dataset.ChunkMap;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetSplit;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.Storing;
import io.trainyard.contract.dataset.VersionAnswer;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.contract.dataset.WarmAnswer;
import io.trainyard.data.item.Split;
import io.trainyard.engine.encoder.Embedding;
import io.trainyard.node.service.DatasetUpload;
import io.trainyard.node.service.Datasets;
import io.trainyard.node.service.MnistSourceChoice;
import io.trainyard.node.service.UploadedFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

record FakeDatasets(FakeBackend backend) implements Datasets {

  @Override
  public StoreAnswer storeMnist(MnistSourceChoice source) {
    return backend.answer("store " + source, Route.STORE_MNIST, StoreAnswer.class);
  }

  @Override
  public StoreAnswer add(DatasetUpload upload) {
    return backend.answer("add " + describe(upload), Route.DATASET_ADD, StoreAnswer.class);
  }

  /** Describes an upload: its name, the sizes and names of its files, and its options. */
  static String describe(DatasetUpload upload) {
    Map<String, String> options = upload.options().fields();
    return upload.name()
        + files(upload.content())
        + (options.isEmpty() ? "" : " " + new TreeMap<>(options));
  }

  private static String files(DatasetUpload.Content content) {
    if (content instanceof DatasetUpload.Content.Idx idx) {
      return size(idx.trainImages())
          + size(idx.trainLabels())
          + size(idx.testImages())
          + size(idx.testLabels());
    }
    if (content instanceof DatasetUpload.Content.Csv csv) {
      return " table" + named(csv.table()) + named(csv.test());
    }
    DatasetUpload.Content.Pictures pictures = (DatasetUpload.Content.Pictures) content;
    return " pictures" + named(pictures.archive()) + named(pictures.test());
  }

  private static String named(@Nullable UploadedFile file) {
    return file == null ? " -" : " " + file.name() + size(file.path());
  }

  @Override
  public VersionAnswer addVersion(
      String base, VersionRequest changes, List<UploadedFile> files, Path scratch) {
    return backend.answer(
        "addVersion "
            + base
            + " "
            + changes
            + " "
            + files.stream().map(UploadedFile::name).toList(),
        Route.DATASET_VERSION_ADD,
        VersionAnswer.class);
  }

  @Override
  public DatasetList list() {
    return backend.answer("datasets", Route.DATASETS, DatasetList.class);
  }

  @Override
  public List<Storing> storing() {
    return list().storing();
  }

  @Override
  public DatasetView find(String ref) {
    return backend.answer("dataset " + ref, Route.DATASET, DatasetView.class);
  }

  @Override
  public ChunkMap chunks(String ref) {
    return backend.answer("chunks " + ref, Route.DATASET_CHUNKS, ChunkMap.class);
  }

  @Override
  public SampleList items(String ref, Split split, List<Long> positions, int pictureSide) {
    return backend.answer(
        "items " + ref + " " + split + " " + positions, Route.DATASET_SAMPLES, SampleList.class);
  }

  @Override
  public SampleList samples(String ref) {
    return backend.answer("samples " + ref, Route.DATASET_SAMPLES, SampleList.class);
  }

  @Override
  public DatasetManifest manifest(String id) {
    DatasetSplit none = new DatasetSplit(0, List.of());
    return DatasetManifest.ofPictures(List.of(28, 28), List.of(), false, none, none, none);
  }

  @Override
  public void remove(String ref) {
    backend.record("remove dataset " + ref);
  }

  @Override
  public WarmAnswer warm(String ref) {
    return backend.answer("warm " + ref, Route.WARM_CACHE, WarmAnswer.class);
  }

  private static String size(@Nullable Path file) {
    try {
      return file == null ? " -" : " " + Files.size(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void checkRoomFor(DatasetManifest manifest, Embedding embedding) {}
}
