package io.trainyard.data.folder;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.copies.NearCopies;
import io.trainyard.data.copies.Sketcher;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.split.DuplicateItems;
import io.trainyard.data.split.Groups;
import io.trainyard.data.split.SplitChoice;
import io.trainyard.data.split.SplitItems;
import io.trainyard.data.staging.Arrangement;
import io.trainyard.data.staging.CloseOnFailure;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFaults;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagedItems;
import io.trainyard.data.staging.StagedPool;
import io.trainyard.data.table.StagedNumberLabels;
import io.trainyard.data.tags.StagedTags;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/** Stages the items of labelled files, whatever they contain, and splits them. Not thread-safe. */
public final class FileStaging {
  private static final int MAX_NAMED = 3;
  private static final int MIN_GROUPS = 3;

  private final ItemStaging staging;
  private final Path folder;
  private final boolean merge;

  private final List<String> notes = new ArrayList<>();
  private final List<DataWarning> warnings = new ArrayList<>();
  private final Map<Split, LongStream.Builder> groups = new EnumMap<>(Split.class);
  private final List<String> deeperFolders = new ArrayList<>();
  private LabelChoice choice;
  private @Nullable String numberName;
  private @Nullable StagedTags tags;
  private @Nullable BoxLabel boxLabel;
  private @Nullable String groupColumn;
  private @Nullable NumberLabel numberLabel;

  private FileStaging(Upload upload) throws IOException {
    this.choice = LabelChoice.of(upload.options());
    this.folder = upload.folder();
    this.merge = upload.options().mergesClasses();
    this.staging = upload.openStaging();
    staging.classes().mergeSimilar(merge);
  }

  /** Lets a reader stage the files of an upload, and deletes them if it fails. */
  public static ParsedDataset read(Upload upload, IOFunction<FileStaging, ParsedDataset> reader)
      throws IOException {
    FileStaging files = new FileStaging(upload);
    return CloseOnFailure.get(files.staging, () -> reader.apply(files));
  }

  public long items() {
    return staging.items();
  }

  public List<String> classes() {
    return staging.classes().sortedNames();
  }

  /**
   * Opens the training archive, which decides what the label is, and later that of the test.
   *
   * @param classes those of the training files; null for these themselves
   */
  public LabelledArchive open(DatasetFile file, FileKind kind, @Nullable Collection<String> classes)
      throws IOException {
    LabelledArchive archive = LabelledArchive.open(file, kind, folder, classes, choice);
    archive.places().deeperFolders().ifPresent(deeperFolders::add);
    if (classes == null) {
      labelAs(archive.places());
    }
    return archive;
  }

  private void labelAs(FilePlaces places) {
    numberName = places.numberName().orElse(null);
    tags = places.tagLabel().map(label -> new StagedTags(label, merge)).orElse(null);
    groupColumn = places.groupColumn();
    warnings.addAll(places.guesses());
    choice =
        choice.forTest(
            labelKind(), groupColumn, places.tagLabel().map(TagLabel::separator).orElse(null));
  }

  /** Makes the label a number, for items from no archive. Call it before the first item. */
  public void labelAsNumber(String name) {
    numberName = name;
  }

  /** Makes the label boxes, which the reader adds to the result. Call it before the first item. */
  public void labelAsBoxes(BoxLabel label) {
    boxLabel = label;
  }

  public @Nullable BoxLabel boxLabel() {
    return boxLabel;
  }

  public LabelKind labelKind() {
    if (boxLabel != null) {
      return LabelKind.BOXES;
    }
    return tags != null
        ? LabelKind.TAGS
        : numberName != null ? LabelKind.NUMBER : LabelKind.CLASSES;
  }

  public boolean hasGroups() {
    return groupColumn != null;
  }

  public DatasetFaults faults() {
    return staging.faults();
  }

  /** Returns the list itself, not a copy. */
  public List<String> notes() {
    return notes;
  }

  /** Returns the list itself. Its warnings say what can make a model look better than it is. */
  public List<DataWarning> warnings() {
    return warnings;
  }

  public void add(SplitAndClass place, byte[] content, ItemOrigin origin) throws IOException {
    String label = place.className().orElseThrow();
    long group = place.group() == 0 ? staging.items() + 1 : place.group();
    groups.computeIfAbsent(place.split(), first -> LongStream.builder()).add(group);
    if (numberName == null) {
      staging.add(
          place.split(), tags == null ? label : tags.add(place.split(), label), content, origin);
    } else {
      ByteBuffer item = ByteBuffer.allocate(content.length + Double.BYTES).put(content);
      staging.add(
          place.split(),
          numberName,
          item.putDouble(StagedNumberLabels.ofName(label)).array(),
          origin);
    }
  }

  /** Removes the notes about deeper folders, for a reader that may know what these stand for. */
  public List<String> takeDeeperFolderNotes() {
    List<String> taken = notes.stream().filter(deeperFolders::contains).toList();
    notes.removeAll(taken);
    return taken;
  }

  /** Returns the error for an upload in which every file is faulty. */
  public TrainyardException noneReadable(String several) {
    DatasetFaults faults = faults();
    String named =
        faults.first().stream()
            .limit(MAX_NAMED)
            .map(DatasetFault::words)
            .collect(Collectors.joining("; "));
    return DatasetErrors.withFaults(
        DatasetErrors.invalidFile("None of the " + several + " can be read: " + named + "."),
        faults.count(),
        faults.count(),
        faults.first());
  }

  /**
   * Call it once, after the last item. Throws INVALID_DATASET if there is nothing to train on.
   *
   * @param cells the names of those in the origins
   * @param sketcher null if only equal items are copies
   */
  public SplitItems split(int contentBytes, List<String> cells, @Nullable Sketcher sketcher)
      throws IOException {
    notes.addAll(0, staging.check(!labelKind().isOneClass()));
    StagedPool pool =
        staging.pool(
            contentBytes + (numberName == null ? 0 : Double.BYTES),
            numberName != null,
            tags == null ? null : tags.ofItems());
    SplitChoice splits = new SplitChoice(pool, staging.holdOut());
    Arrangement arrangement = arrange(splits, cells, sketcher);
    if (numberName != null) {
      numberLabel = StagedNumberLabels.fit(numberName, pool, arrangement.splits(), notes);
    }
    return new SplitItems(staging, splits, arrangement);
  }

  /** Returns null before {@link #split}, and for classes and tags. */
  public @Nullable NumberLabel numberLabel() {
    return numberLabel;
  }

  public @Nullable TagLabel tagLabel() {
    return tags == null ? null : tags.label();
  }

  private Arrangement arrange(SplitChoice splits, List<String> cells, @Nullable Sketcher sketcher)
      throws IOException {
    StagedPool pool = splits.pool();
    int[] related =
        Groups.byKey(groups.values().stream().flatMapToLong(LongStream.Builder::build).toArray());
    if (groupColumn != null) {
      if (Groups.count(related, pool.unsplit()) < MIN_GROUPS) {
        throw DatasetErrors.invalidOption(
            "group",
            "The files have too few groups for training, validation and test data. Choose another column, or none (--group none).");
      }
      Groups.tested(pool, related, groupColumn).ifPresent(warnings::add);
    }
    DuplicateItems equal = DuplicateItems.find(pool, "");
    int[] all = equal.joinedWith(related, splits.holdOut(), warnings);
    if (sketcher != null) {
      all =
          new NearCopies(pool, sketcher)
              .joinedWith(all, equal.groups(), splits.holdOut(), warnings);
    }
    SplitAssignment drawn = splits.atRandom(all);
    if (!Groups.areSingle(related) && labelKind().isOneClass()) {
      pool.balance(drawn).checkSplit().ifPresent(warnings::add);
    }
    boolean single = Groups.areSingle(all);
    return new Arrangement(
        drawn,
        single ? Optional.empty() : Optional.of(staging.keep(all, false)),
        pool.origins(),
        cells,
        warnings);
  }

  public ParsedDataset toDataset(
      SplitItems split,
      String kind,
      Function<StagedItems, IndexedItems> items,
      Preparation preparation,
      SplitItems.Preview preview) {
    ParsedDataset dataset = split.toDataset(kind, items, preparation, preview, notes);
    return tags == null ? dataset : tags.applyTo(dataset);
  }
}
