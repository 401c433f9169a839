package io.trainyard.data.staging;

import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.Split;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.origin.OriginFile;
import io.trainyard.system.file.PatientFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;

/**
 * Collects the items of an upload in a temporary file for each split. One thread writes. Closing it
 * deletes the files.
 */
public final class ItemStaging implements Closeable {
  /** Without a test set, one item in six is held out, so there must be at least six. */
  public static final int MIN_ITEMS_WITHOUT_TEST = 6;

  private final Map<Split, StagedItemFile> files = new EnumMap<>(Split.class);
  private final HoldOut holdOut;
  private final ClassNumbering classes = new ClassNumbering();
  private final DatasetFaults faults = new DatasetFaults();
  private final Path folder;
  private final List<Closeable> temporary = new ArrayList<>();

  private ItemStaging(Path folder, HoldOut holdOut) {

    this.folder = folder;
    this.holdOut = holdOut;
  }

  /**
   * Creates the files.
   *
   * @param limits for each of the files
   * @param holdOut for the choice of splits, which follows the last item
   */
  public static ItemStaging open(Path folder, StagingLimits limits, HoldOut holdOut)
      throws IOException {
    ItemStaging staging = new ItemStaging(folder, holdOut);
    try {
      for (Split split : Split.values()) {
        staging.files.put(split, new StagedItemFile(folder, limits));
        staging.temporary.add(staging.file(split));
      }
      return staging;
    } catch (IOException e) {
      staging.close();
      throw e;
    }
  }

  public void add(Split split, String className, byte[] item, ItemOrigin origin)
      throws IOException {
    add(split, className, item);
    file(split).add(origin);
  }

  /** Adds an item of a format that has no origins. */
  public void add(Split split, String className, byte[] item) throws IOException {
    file(split).add(classes.numberOf(className), item);
  }

  public HoldOut holdOut() {
    return holdOut;
  }

  /** Returns the items of all splits with their origins. No items can be added afterwards. */
  public StagedPool pool(int itemBytes, boolean numberLabel) throws IOException {
    return pool(itemBytes, numberLabel, null);
  }

  public StagedPool pool(int itemBytes, boolean numberLabel, StagedPool.@Nullable Tags tags)
      throws IOException {
    List<StagedItems> items = new ArrayList<>();
    List<OriginFile> origins = new ArrayList<>();
    for (Split split : Split.values()) {
      items.add(file(split).items(itemBytes, numberLabel, classes.sortedPositions()));
      origins.add(file(split).origins());
    }
    return new StagedPool(items, origins, classes.sortedNames(), tags);
  }

  /** Puts the groups of the pool's items on the disk, where they wait for the packing. */
  public StagedGroups keep(int[] groups, boolean byTime) throws IOException {
    Path file = Files.createTempFile(folder, "groups-", ".staged");
    temporary.add(() -> PatientFiles.delete(file));
    return StagedGroups.write(file, groups, byTime);
  }

  public long items() {
    return files.values().stream().mapToLong(StagedItemFile::items).sum();
  }

  private StagedItemFile file(Split split) {
    return Objects.requireNonNull(files.get(split));
  }

  public DatasetFaults faults() {
    return faults;
  }

  public ClassNumbering classes() {
    return classes;
  }

  /** Returns the number of items of each class, in the final order of the classes. */
  public ClassCounts balance() {
    int[] positions = classes.sortedPositions();
    long[] training = file(Split.TRAINING).counts(positions);
    long[] validation = file(Split.VALIDATION).counts(positions);
    Arrays.setAll(training, i -> training[i] + validation[i]);
    return ClassCounts.of(classes.sortedNames(), training, file(Split.TEST).counts(positions));
  }

  /**
   * Checks the dataset after its last item, and returns warnings, one sentence each. Throws
   * INVALID_DATASET if more than half of the items are invalid or training would be pointless.
   *
   * @param numbers whether the label is a number or tags, so that there are no classes to check
   */
  public List<String> check(boolean numbers) {
    if (faults.count() > items()) {
      throw faultyItems("More than half of the items are invalid. Are the options right?");
    }
    ClassCounts balance = balance();
    if (!numbers) {
      balance.checkTrainable();
    }
    if (holdOut.share() == 0 && balance.testItems() == 0 && items() < MIN_ITEMS_WITHOUT_TEST) {
      TrainyardException tooFew =
          DatasetErrors.invalidFile(ReasonCode.TOO_FEW_ITEMS, MIN_ITEMS_WITHOUT_TEST);
      throw faults.count() == 0 ? tooFew : faultyItems(tooFew.problem().detail());
    }
    return numbers
        ? List.of()
        : Stream.concat(balance.warnings().stream(), classes.warnings().stream()).toList();
  }

  private TrainyardException faultyItems(String remedy) {
    return DatasetErrors.faultyItems(faults.count(), items(), faults.first(), remedy);
  }

  @Override
  public void close() throws IOException {
    IOUtils.close(temporary.toArray(Closeable[]::new));
  }
}
