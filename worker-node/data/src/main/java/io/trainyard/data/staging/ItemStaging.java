package io.trainyard.data.staging;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.internal.file.PatientFiles;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.origin.OriginFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Collects the items of an upload in a temporary file for each split. One thread writes. Closing it
 * deletes the files.
 */
public final class ItemStaging implements AutoCloseable {
  /** The split that an item is added to. */
  public enum DestinationSplit {
    TRAINING,
    VALIDATION,
    TEST
  }

  private final Map<DestinationSplit, StagedItemFile> files;
  private final HoldOut holdOut;
  private final ClassNumbering classes = new ClassNumbering();
  private final Path folder;
  private @Nullable Path groupsFile;

  private ItemStaging(Map<DestinationSplit, StagedItemFile> files, Path folder, HoldOut holdOut) {
    this.files = files;
    this.folder = folder;
    this.holdOut = holdOut;
  }

  /**
   * Creates the files.
   *
   * @param folder where the files are created
   * @param limits for each of the files
   * @param holdOut for the choice of splits, which follows the last item
   */
  public static ItemStaging open(Path folder, StagingLimits limits, HoldOut holdOut)
      throws IOException {
    ItemStaging staging = new ItemStaging(new EnumMap<>(DestinationSplit.class), folder, holdOut);
    try {
      for (DestinationSplit split : DestinationSplit.values()) {
        staging.files.put(split, new StagedItemFile(folder, limits));
      }
      return staging;
    } catch (IOException e) {
      staging.close();
      throw e;
    }
  }

  public void add(DestinationSplit split, String className, byte[] item, ItemOrigin origin)
      throws IOException {
    add(split, className, item);
    file(split).add(origin);
  }

  /** For a format whose items have no origins. */
  public void add(DestinationSplit split, String className, byte[] item) throws IOException {
    file(split).add(classes.numberOf(className), item);
  }

  public HoldOut holdOut() {
    return holdOut;
  }

  /** Returns the items of all splits with their origins. No items can be added afterwards. */
  public StagedPool pool(int itemBytes, boolean numberLabel) throws IOException {
    return pool(itemBytes, numberLabel, null);
  }

  /** The same for items that may have tags. */
  public StagedPool pool(int itemBytes, boolean numberLabel, StagedPool.@Nullable Tags tags)
      throws IOException {
    List<StagedItems> items = new ArrayList<>();
    List<OriginFile> origins = new ArrayList<>();
    for (DestinationSplit split : DestinationSplit.values()) {
      items.add(file(split).items(itemBytes, classes.sortedPositions()));
      origins.add(file(split).origins());
    }
    return new StagedPool(items, origins, classes.sortedNames(), numberLabel, tags);
  }

  /** Puts the groups of the pool's items on the disk, where they wait for the packing. */
  public StagedGroups keep(int[] groups, boolean byTime) throws IOException {
    groupsFile = Files.createTempFile(folder, "groups-", ".staged");
    return StagedGroups.write(groupsFile, groups, byTime);
  }

  public long items() {
    return files.values().stream().mapToLong(StagedItemFile::items).sum();
  }

  private StagedItemFile file(DestinationSplit split) {
    return Objects.requireNonNull(files.get(split));
  }

  public ClassNumbering classes() {
    return classes;
  }

  /** Returns the training items. No items can be added afterwards. */
  public IndexedItems training(ItemShape shape, NumberFormat format) throws IOException {
    return new StagedItemSource(trainingItems(shape.size() * format.bytes()), shape, format);
  }

  /** Returns the validation items, or empty if there are none. */
  public Optional<IndexedItems> validation(ItemShape shape, NumberFormat format)
      throws IOException {
    return items(DestinationSplit.VALIDATION, shape.size() * format.bytes())
        .map(items -> new StagedItemSource(items, shape, format));
  }

  /** Returns the test items, or empty if there are none. */
  public Optional<IndexedItems> test(ItemShape shape, NumberFormat format) throws IOException {
    return testItems(shape.size() * format.bytes())
        .map(items -> new StagedItemSource(items, shape, format));
  }

  /** Returns the training items as they were added. No items can be added afterwards. */
  public StagedItems trainingItems(int itemBytes) throws IOException {
    return file(DestinationSplit.TRAINING).items(itemBytes, classes.sortedPositions());
  }

  /** Returns the validation items as they were added, or empty if there are none. */
  public Optional<StagedItems> validationItems(int itemBytes) throws IOException {
    return items(DestinationSplit.VALIDATION, itemBytes);
  }

  /** Returns the test items as they were added, or empty if there are none. */
  public Optional<StagedItems> testItems(int itemBytes) throws IOException {
    return items(DestinationSplit.TEST, itemBytes);
  }

  private Optional<StagedItems> items(DestinationSplit split, int itemBytes) throws IOException {
    return file(split).items() == 0
        ? Optional.empty()
        : Optional.of(file(split).items(itemBytes, classes.sortedPositions()));
  }

  /** Returns the number of items of each class, in the final order of the classes. */
  public ClassCounts balance() {
    int[] positions = classes.sortedPositions();
    long[] training = file(DestinationSplit.TRAINING).counts(positions);
    long[] validation = file(DestinationSplit.VALIDATION).counts(positions);
    Arrays.setAll(training, i -> training[i] + validation[i]);
    return new ClassCounts(
        classes.sortedNames(), training, file(DestinationSplit.TEST).counts(positions));
  }

  @Override
  public void close() throws IOException {
    IOException failure = null;
    for (StagedItemFile file : files.values()) {
      try {
        file.close();
      } catch (IOException e) {
        failure = e;
      }
    }
    if (groupsFile != null) {
      PatientFiles.delete(groupsFile);
    }
    if (failure != null) {
      throw failure;
    }
  }
}
