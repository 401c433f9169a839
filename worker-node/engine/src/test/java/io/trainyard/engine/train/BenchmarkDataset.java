package io.trainyard.engine.train;

import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.idx.IdxDatasetReader;
import io.trainyard.data.idx.IdxFilePaths;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.picture.PictureFolderReader;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.HoldOut;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A dataset from local files, split as an upload is. */
public record BenchmarkDataset(
    ItemShape shape,
    int classes,
    InMemorySplitData training,
    InMemorySplitData validation,
    InMemorySplitData test) {
  private static final StagingLimits LIMITS = new StagingLimits(Long.MAX_VALUE, () -> {});

  /**
   * Reads the whole dataset into memory.
   *
   * @param source a folder with IDX files that are named like those of MNIST, a zip file or folder
   *     with a folder of pictures for each class, or {@code TABLE=LABEL}
   */
  public static BenchmarkDataset read(String source) throws IOException {
    Path staging = Files.createTempDirectory("benchmark-dataset");
    staging.toFile().deleteOnExit();
    try (ParsedDataset parsed = parse(source, staging)) {
      return split(parsed.training(), parsed.test(), parsed.arrangement().splits());
    }
  }

  private static ParsedDataset parse(String source, Path staging) throws IOException {
    int label = source.lastIndexOf('=');
    if (label >= 0) {
      UploadOptions options = UploadOptions.of(Map.of("label", source.substring(label + 1)));
      DatasetFile table = file(Path.of(source.substring(0, label)));
      return TableFiles.read(table, Optional.empty(), options, staging, LIMITS);
    }
    Path path = Path.of(source);
    Optional<IdxFilePaths> idx = idxFiles(path);
    if (idx.isPresent()) {
      return IdxDatasetReader.read(idx.get(), staging, LIMITS, HoldOut.NONE);
    }
    DatasetFile archive = file(Files.isDirectory(path) ? zip(path, staging) : path);
    return new PictureFolderReader()
        .read(
            new Upload(
                Upload.SentAs.ARCHIVE,
                archive,
                Optional.empty(),
                UploadOptions.NONE,
                staging,
                LIMITS));
  }

  private static DatasetFile file(Path path) {
    return DatasetFile.of(path, String.valueOf(path.getFileName()));
  }

  private static Optional<IdxFilePaths> idxFiles(Path folder) throws IOException {
    List<Path> files = filesIn(folder);
    return find(files, "train-images")
        .map(images ->
            new IdxFilePaths(
                images,
                find(files, "train-labels").orElseThrow(),
                find(files, "t10k-images").orElse(null),
                find(files, "t10k-labels").orElse(null),
                ""));
  }

  private static Optional<Path> find(List<Path> files, String start) {
    return files.stream().filter(path -> file(path).name().startsWith(start)).findFirst();
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }

  private static Path zip(Path folder, Path staging) throws IOException {
    Path archive = staging.resolve("pictures.zip");
    archive.toFile().deleteOnExit();
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      for (Path picture : filesIn(folder)) {
        zip.putNextEntry(new ZipEntry(folder.relativize(picture).toString().replace('\\', '/')));
        Files.copy(picture, zip);
      }
    }
    return archive;
  }

  private static BenchmarkDataset split(
      IndexedItems items, Optional<IndexedItems> test, SplitAssignment splits) throws IOException {
    LongStream tested =
        test.map(own -> LongStream.range(0, own.items()))
            .orElseGet(() -> splits.indices(Split.TEST));
    return new BenchmarkDataset(
        items.itemShape(),
        items.classes(),
        ChunkedSplits.inMemory(items, splits.indices(Split.TRAINING).iterator()),
        ChunkedSplits.inMemory(items, splits.indices(Split.VALIDATION).iterator()),
        ChunkedSplits.inMemory(test.orElse(items), tested.iterator()));
  }
}
