package io.trainyard.data.idx;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.folder.LabelChoice;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.Split;
import io.trainyard.data.picture.DrawingDetection;
import io.trainyard.data.staging.Arrangement;
import io.trainyard.data.staging.ClassCounts;
import io.trainyard.data.staging.CloseOnFailure;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.HoldOut;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagedItemSource;
import io.trainyard.data.staging.StagedItems;
import io.trainyard.data.staging.StagedPool;
import io.trainyard.data.staging.StagingLimits;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads IDX files as a dataset. Unlike other formats, a single invalid item makes it reject
 * everything. Blocking; not thread-safe.
 */
public final class IdxDatasetReader {
  private IdxDatasetReader() {}

  /**
   * Opens and validates all files.
   *
   * @param folder where files are unpacked until the returned dataset is closed
   * @param holdOut which items become test items if there is no test set
   * @throws InvalidIdxFileException naming the file and the byte at fault
   */
  public static ParsedDataset read(
      IdxFilePaths files, Path folder, StagingLimits limits, HoldOut holdOut) throws IOException {
    IdxDataset idx = IdxDataset.open(files, folder, limits.maxBytes());
    if (holdOut.share() == 0 || idx.test().isPresent()) {
      return toDataset(idx.training(), idx.test(), idx.balance(), idx.warnings(), idx);
    }
    try (idx) {
      ItemStaging staging = ItemStaging.open(folder, limits, holdOut);
      return CloseOnFailure.get(staging, () -> withHoldOut(idx, staging));
    }
  }

  /** Refuses the options that need a table, for files that have only pictures and labels. */
  public static void checkOptions(UploadOptions options, String files) {
    String group = LabelChoice.of(options).group();
    if (group != null && !group.equals(UploadOptions.NO_GROUP)) {
      throw DatasetErrors.invalidOption(
          "group",
          "Only a table can be split by groups. Choose the test items yourself, and add them as the test set.");
    }
    if (options.series().wantsSeries()) {
      throw DatasetErrors.invalidOption("as", files + " cannot be read as recordings.");
    }
  }

  /** Copies the items to two files, because the seed decides which split an item belongs to. */
  private static ParsedDataset withHoldOut(IdxDataset idx, ItemStaging staging) throws IOException {
    IndexedItems items = idx.training();
    // This also numbers the classes that no item has.
    List<String> names = idx.balance().names();
    names.forEach(name -> staging.classes().numberOf(name));
    long[] seen = new long[names.size()];
    byte[] item = new byte[items.itemBytes()];
    for (long index = 0; index < items.items(); index++) {
      items.read(index, ByteBuffer.wrap(item));
      int label = items.label(index);
      boolean test = staging.holdOut().isTest(label, seen[label]++);
      staging.add(test ? Split.TEST : Split.TRAINING, names.get(label), item);
    }
    StagedPool pool = staging.pool(items.itemBytes(), /* numberLabel= */ false);
    Function<StagedItems, IndexedItems> stored =
        some -> StagedItemSource.unchanged(some, items.itemShape(), NumberFormat.BYTE);
    return toDataset(
        stored.apply(pool.training()),
        pool.test().map(stored),
        staging.balance(),
        idx.warnings(),
        staging);
  }

  private static ParsedDataset toDataset(
      IndexedItems training,
      Optional<IndexedItems> test,
      ClassCounts balance,
      List<String> labelWarnings,
      Closeable stagedFiles)
      throws IOException {
    List<String> warnings = new ArrayList<>(labelWarnings);
    balance.imbalance().ifPresent(warnings::add);
    return new ParsedDataset(
        DatasetManifest.IMAGE_CLASSIFICATION,
        training,
        Optional.empty(),
        test,
        balance,
        List.of(),
        List.of(),
        List.of(),
        0,
        List.of(),
        warnings,
        DrawingDetection.preparation(training, balance.names()),
        List.of(),
        Arrangement.byPosition(training, test.isPresent()),
        stagedFiles);
  }
}
