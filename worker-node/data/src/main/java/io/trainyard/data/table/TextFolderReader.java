package io.trainyard.data.table;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.picture.folder.ArchivePath;
import io.trainyard.data.picture.folder.TextArchive;
import io.trainyard.data.staging.DatasetCheck;
import io.trainyard.data.staging.DatasetFaults;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.HoldOut;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.ItemStaging.TargetSplit;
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
  private static final int SAMPLES = 20;

  private final ItemStaging staging;
  private final StagedTexts texts;
  private final DatasetFaults faults = new DatasetFaults();
  private final List<String> notes = new ArrayList<>();
  private final List<ItemSample> samples = new ArrayList<>();
  private final Set<String> sampledClasses = new HashSet<>();
  private @Nullable String firstDoubt;

  private TextFolderReader(ItemStaging staging, int width) {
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
      Path folder,
      StagingLimits limits,
      HoldOut holdOut)
      throws IOException {
    int width = width(archive);
    ItemStaging staging =
        ItemStaging.open(folder, limits, test.isPresent() ? HoldOut.NONE : holdOut);
    try {
      TextFolderReader reader = new TextFolderReader(staging, width);
      reader.addAll(archive, UnaryOperator.identity());
      if (test.isPresent()) {
        reader.addAll(test.get(), split -> TargetSplit.TEST);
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

  private void addAll(DatasetFile file, UnaryOperator<TargetSplit> target) throws IOException {
    try (TextArchive archive = TextArchive.open(file, staging.classes().sortedNames())) {
      archive
          .forEach(
              (path, split, className, content) -> {
                Optional<TextFile> text = unpack(path, content, faults);
                if (text.isPresent()) {
                  add(text.get(), target.apply(split), className);
                }
              })
          .ifPresent(notes::add);
    }
  }

  private void add(TextFile file, TargetSplit split, String className) throws IOException {
    ByteBuffer item = ByteBuffer.allocate(texts.bytes());
    texts.write(List.of(file.text()), item);
    staging.add(split, className, item.array());
    firstDoubt = firstDoubt == null ? file.doubt() : firstDoubt;
    if (samples.size() < SAMPLES && sampledClasses.add(className)) {
      samples.add(ItemSample.row(className, List.of(TextCells.shown(TextCells.of(file.text())))));
    }
  }

  private ParsedDataset toDataset() throws IOException {
    List<String> warnings = DatasetCheck.check(staging, faults);
    warnings.addAll(notes);
    Optional.ofNullable(firstDoubt).ifPresent(warnings::add);
    warnings.addAll(texts.warnings());
    StagedItems training = staging.trainingItems(texts.bytes());
    Optional<StagedItems> test = staging.testItems(texts.bytes());
    TablePreparation preparation =
        new TablePreparation(
            TrainingStatistics.inputs(training, test.isPresent(), List.of(), List.of(), texts),
            List.of(TEXT, CLASS),
            /* header= */ true,
            CLASS,
            ",",
            texts.columns());
    CategoryRenumbering trained = new CategoryRenumbering(preparation, List.of());
    return new ParsedDataset(
        DatasetManifest.TABULAR_CLASSIFICATION,
        new TableItemSource(training, trained),
        staging.validationItems(texts.bytes()).map(items -> new TableItemSource(items, trained)),
        test.map(items -> new TableItemSource(items, trained)),
        staging.balance(),
        preparation.features(),
        samples,
        faults.count(),
        faults.first(),
        warnings,
        preparation,
        List.of(preview(preparation.texts().get(0))),
        staging::close);
  }

  private ColumnPreview preview(TextColumn column) {
    int counted = (int) Math.min(ColumnPreview.MAX_COUNTED, staging.items());
    return new ColumnPreview(
        TEXT, ColumnUse.CATEGORY, null, 0, counted, List.of(), null, null, column.example(), true);
  }
}
