package io.trainyard.data.table;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.split.FileArrangement;
import io.trainyard.data.split.SplitChoice;
import io.trainyard.data.staging.Arrangement;
import io.trainyard.data.staging.DatasetCheck;
import io.trainyard.data.staging.DatasetFaults;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.HoldOut;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.ItemStaging.DestinationSplit;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagedItems;
import io.trainyard.data.staging.StagingLimits;
import io.trainyard.data.table.cell.TextCells;
import io.trainyard.data.table.column.TextLengths;
import io.trainyard.data.table.file.TextFile;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Reads a zip archive with a folder of .txt files for each class as a table with one column of
 * texts. Holds the start of one file in memory. Blocking; not thread-safe.
 */
public final class TextFolderReader {
  private static final String TEXT = "text";
  private static final String CLASS = "class";
  private static final String NUMBER = "number";
  private static final int SAMPLES = 20;

  private final ItemStaging staging;

  /** Whether the names of the folders are numbers to predict. */
  private final boolean numbers;

  private final StagedTexts texts;
  private final DatasetFaults faults = new DatasetFaults();
  private final List<String> notes = new ArrayList<>();
  private final List<ItemSample> samples = new ArrayList<>();
  private final Set<String> sampledClasses = new HashSet<>();
  private @Nullable String firstDoubt;

  private TextFolderReader(ItemStaging staging, int width, UploadOptions options) {
    this.numbers = options.predict() == LabelKind.NUMBER;
    staging.classes().mergeSimilar(options.mergesClasses());
    this.staging = staging;
    this.texts = new StagedTexts(List.of(TEXT), new TextSlots(List.of(width)));
  }

  /**
   * Reads an archive.
   *
   * @param test texts of the test set; without it, those in a folder with a name such as test
   * @param folder where the items are staged until the returned dataset is closed
   * @param holdOut which texts become test items if there is no test archive
   * @throws io.trainyard.contract.error.TrainyardException INVALID_DATASET if the archive is
   *     rejected as a whole
   */
  public static ParsedDataset read(
      DatasetFile archive,
      Optional<DatasetFile> test,
      UploadOptions options,
      Path folder,
      StagingLimits limits,
      HoldOut holdOut)
      throws IOException {
    int width = width(archive);
    ItemStaging staging = ItemStaging.open(folder, limits, holdOut);
    try {
      TextFolderReader reader = new TextFolderReader(staging, width, options);
      reader.addAll(archive, "", UnaryOperator.identity());
      if (test.isPresent()) {
        reader.addAll(test.get(), test.get().name() + "/", split -> DestinationSplit.TEST);
      }
      return reader.toDataset();
    } catch (IOException | RuntimeException e) {
      staging.close();
      throw e;
    }
  }

  private static int width(DatasetFile file) throws IOException {
    TextLengths lengths = new TextLengths();
    // The second reading reports the faults.
    DatasetFaults unreported = new DatasetFaults();
    try (TextArchive archive = TextArchive.open(file, List.of())) {
      Optional<String> unused =
          archive.forEach(
              (path, split, className, content) ->
                  unpack(path, content, unreported).ifPresent(text -> lengths.add(text.text(), 1)));
    }
    return lengths.width();
  }

  /** Returns empty after it added a fault. */
  private static Optional<TextFile> unpack(
      ArchivePath path, TextArchive.Content content, DatasetFaults faults) throws IOException {
    ImportNote fault;
    try (InputStream in = content.open()) {
      Optional<TextFile> file = TextFile.read(path.toString(), in);
      if (file.isPresent() && !TextCells.of(file.get().text()).isEmpty()) {
        return file;
      }
      fault = file.isPresent() ? ImportNote.FAULT_EMPTY : ImportNote.FAULT_NO_TEXT;
    } catch (ZipException | EOFException e) {
      fault = ImportNote.FAULT_CUT_OFF;
    }
    faults.add(DatasetFault.ofFile(path.toString(), fault.sentence()));
    return Optional.empty();
  }

  private void addAll(
      DatasetFile file, String archiveName, UnaryOperator<DestinationSplit> destination)
      throws IOException {
    try (TextArchive archive = TextArchive.open(file, staging.classes().sortedNames())) {
      archive
          .forEach(
              (path, split, className, content) -> {
                Optional<TextFile> text = unpack(path, content, faults);
                if (text.isPresent()) {
                  add(
                      text.get(),
                      destination.apply(split),
                      className,
                      ItemOrigin.ofFile(archiveName + path.whole()));
                }
              })
          .ifPresent(notes::add);
    }
  }

  private void add(TextFile file, DestinationSplit split, String className, ItemOrigin origin)
      throws IOException {
    ByteBuffer item = ByteBuffer.allocate(itemBytes());
    texts.write(List.of(file.text()), item);
    if (numbers) {
      item.putDouble(texts.bytes(), StagedNumberLabels.ofName(className));
    }
    staging.add(split, numbers ? NUMBER : className, item.array(), origin);
    firstDoubt = firstDoubt == null ? file.doubt() : firstDoubt;
    if (samples.size() < SAMPLES && sampledClasses.add(className)) {
      samples.add(ItemSample.row(className, List.of(TextCells.shown(TextCells.of(file.text())))));
    }
  }

  private int itemBytes() {
    return texts.bytes() + LabelCells.bytes(numbers);
  }

  private ParsedDataset toDataset() throws IOException {
    List<String> warnings = new ArrayList<>(DatasetCheck.check(staging, faults, numbers));
    warnings.addAll(notes);
    Optional.ofNullable(firstDoubt).ifPresent(warnings::add);
    warnings.addAll(texts.warnings());
    StagedItems training = staging.trainingItems(itemBytes());
    Optional<StagedItems> test = staging.testItems(itemBytes());
    Optional<StagedItems> validation = staging.validationItems(itemBytes());
    String label = numbers ? NUMBER : CLASS;
    SplitChoice choice = new SplitChoice(staging.pool(itemBytes(), numbers), staging.holdOut());
    Arrangement arrangement = FileArrangement.of(staging, choice);
    NumberLabel number =
        numbers
            ? StagedNumberLabels.fit(label, training, arrangement.splits(), validation, test)
            : null;
    if (number != null) {
      warnings.addAll(StagedNumberLabels.warnings(label, number));
    }
    TablePreparation preparation =
        new TablePreparation(
            TrainingStatistics.inputs(training, arrangement.splits(), List.of(), List.of(), texts),
            List.of(TEXT, label),
            /* header= */ true,
            label,
            ",",
            texts.columns(),
            number);
    CategoryRenumbering trained = new CategoryRenumbering(preparation, List.of());
    return new ParsedDataset(
        DatasetManifest.TABULAR_CLASSIFICATION,
        new TableItemSource(training, trained),
        validation.map(items -> new TableItemSource(items, trained)),
        test.map(items -> new TableItemSource(items, trained)),
        choice.previewBalance(arrangement.splits()),
        preparation.features(),
        preparation.learnedColumns(),
        samples,
        faults.count(),
        faults.first(),
        warnings,
        preparation,
        List.of(preview(preparation.texts().get(0))),
        arrangement,
        staging::close);
  }

  private ColumnPreview preview(TextColumn column) {
    int counted = (int) Math.min(ColumnPreview.MAX_COUNTED, staging.items());
    return new ColumnPreview(
        TEXT, ColumnUse.CATEGORY, null, 0, counted, List.of(), null, null, column.example(), true);
  }
}
