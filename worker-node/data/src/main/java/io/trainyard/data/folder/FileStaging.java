package io.trainyard.data.folder;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.TagLabel;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.split.EqualItems;
import io.trainyard.data.split.Groups;
import io.trainyard.data.split.SplitChoice;
import io.trainyard.data.staging.Arrangement;
import io.trainyard.data.staging.DatasetCheck;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFaults;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.ItemStaging.DestinationSplit;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagedItemSource;
import io.trainyard.data.staging.StagedItems;
import io.trainyard.data.staging.StagedPool;
import io.trainyard.data.table.NumberedItems;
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
import org.jspecify.annotations.Nullable;

/**
 * Stages the items of labelled files, whatever they contain, and splits them. Equal items are
 * copies. Not thread-safe.
 */
public final class FileStaging {
  private static final int MAX_NAMED = 3;
  private static final int MIN_GROUPS = 3;

  private final ItemStaging staging;
  private final Path folder;
  private final boolean merge;
  private final DatasetFaults faults = new DatasetFaults();
  private final List<String> notes = new ArrayList<>();
  private final List<DataWarning> warnings = new ArrayList<>();
  private final Map<DestinationSplit, LongStream.Builder> groups =
      new EnumMap<>(DestinationSplit.class);
  private LabelChoice choice;
  private @Nullable String numberName;
  private @Nullable StagedTags tags;
  private @Nullable String groupColumn;

  /** The staged items of all splits, which end with their label if that is a number. */
  public record Staged(
      SplitChoice choice,
      Arrangement arrangement,
      @Nullable NumberLabel number,
      @Nullable TagLabel tags) {
    public StagedItems training() {
      return choice.pool().parts().get(0);
    }
  }

  /** What a preview shows of items that are rows of a table. */
  public record Columns(
      List<Feature> features,
      List<String> names,
      List<ItemSample> rows,
      List<ColumnPreview> previews) {
    public static final Columns NONE = new Columns(List.of(), List.of(), List.of(), List.of());
  }

  /**
   * @param folder for tables that are unpacked meanwhile
   * @param merge whether similar names are one class
   */
  public FileStaging(ItemStaging staging, Path folder, LabelChoice choice, boolean merge) {
    this.staging = staging;
    this.folder = folder;
    this.choice = choice;
    this.merge = merge;
    staging.classes().mergeSimilar(merge);
  }

  /**
   * Opens the training archive, which decides what the label is, and later that of the test.
   *
   * @param classes those of the training files; null for these themselves
   */
  public LabelledArchive open(DatasetFile file, FileKind kind, @Nullable Collection<String> classes)
      throws IOException {
    LabelledArchive archive = LabelledArchive.open(file, kind, folder, classes, choice);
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

  public LabelKind labelKind() {
    return tags != null
        ? LabelKind.TAGS
        : numberName != null ? LabelKind.NUMBER : LabelKind.CLASSES;
  }

  /** Whether a table has given the files their groups. */
  public boolean hasGroups() {
    return groupColumn != null;
  }

  public DatasetFaults faults() {
    return faults;
  }

  /** The live list. */
  public List<String> notes() {
    return notes;
  }

  /** The live list of what can make a model look better than it is. */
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

  /** The note about deeper folders speaks of pictures. Null drops it. */
  public void replaceDeeperFolders(@Nullable ImportNote other) {
    for (String note : List.copyOf(notes)) {
      ImportNote.Found found = ImportNote.find(note).orElse(null);
      if (found != null
          && found.note() == ImportNote.DEEPER_FOLDERS
          && notes.remove(note)
          && other != null) {
        notes.add(other.sentence(found.values().toArray()));
      }
    }
  }

  /** For files that are all faulty. */
  public TrainyardException noneReadable(String several) {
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
   * Call it once, after the last item. Throws INVALID_DATASET if nothing can be learned.
   *
   * @param cells the names of those in the origins
   */
  public Staged split(int contentBytes, List<String> cells) throws IOException {
    notes.addAll(0, DatasetCheck.check(staging, faults, labelKind() != LabelKind.CLASSES));
    StagedPool pool =
        staging.pool(
            contentBytes + (numberName == null ? 0 : Double.BYTES),
            numberName != null,
            tags == null ? null : tags.ofItems());
    SplitChoice splits = new SplitChoice(pool, staging.holdOut());
    Arrangement arrangement = arrange(splits, cells);
    NumberLabel number = null;
    if (numberName != null) {
      number =
          StagedNumberLabels.fit(
              numberName, pool.parts().get(0), arrangement.splits(), part(pool, 1), part(pool, 2));
      notes.addAll(StagedNumberLabels.warnings(numberName, number));
    }
    return new Staged(splits, arrangement, number, tags == null ? null : tags.label());
  }

  private Arrangement arrange(SplitChoice splits, List<String> cells) throws IOException {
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
    int[] all = EqualItems.joinedWith(splits, related, warnings);
    SplitAssignment drawn = splits.atRandom(all);
    if (Groups.count(related, related.length) < related.length
        && labelKind() == LabelKind.CLASSES) {
      DatasetCheck.checkSplit(pool.balance(drawn)).ifPresent(warnings::add);
    }
    boolean single = Groups.count(all, all.length) == all.length;
    return new Arrangement(
        drawn,
        single ? Optional.empty() : Optional.of(staging.keep(all, false)),
        pool.origins(),
        cells,
        warnings);
  }

  private static Optional<StagedItems> part(StagedPool pool, int part) {
    return Optional.of(pool.parts().get(part)).filter(items -> items.items() > 0);
  }

  /** Reads staged items that are nothing but numbers of one format. */
  public IndexedItems asNumbers(StagedItems items, ItemShape shape, NumberFormat format) {
    return numberName == null
        ? new StagedItemSource(items, shape, format)
        : new NumberedItems(items, shape, format);
  }

  public ParsedDataset toDataset(
      Staged staged,
      String kind,
      Function<StagedItems, IndexedItems> items,
      Preparation preparation,
      Columns columns) {
    StagedPool pool = staged.choice().pool();
    ParsedDataset dataset =
        new ParsedDataset(
            kind,
            items.apply(staged.training()),
            part(pool, 1).map(items),
            part(pool, 2).map(items),
            staged.choice().previewBalance(staged.arrangement().splits()),
            columns.features(),
            columns.names(),
            columns.rows(),
            faults.count(),
            faults.first(),
            notes,
            preparation,
            columns.previews(),
            staged.arrangement(),
            staging::close);
    return tags == null ? dataset : tags.applyTo(dataset);
  }
}
