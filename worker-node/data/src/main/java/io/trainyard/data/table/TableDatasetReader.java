package io.trainyard.data.table;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.split.SplitChoice;
import io.trainyard.data.staging.Arrangement;
import io.trainyard.data.staging.DatasetCheck;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFaults;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.HoldOut;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.ItemStaging.DestinationSplit;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagedItems;
import io.trainyard.data.staging.StagingLimits;
import io.trainyard.data.table.column.ColumnDetection;
import io.trainyard.data.table.column.ColumnPreviews;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.leak.TableArrangement;
import io.trainyard.data.table.leak.TableScan;
import io.trainyard.data.tags.StagedTags;
import io.trainyard.data.tags.TagSurvey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads any table file as a dataset: one item for each row that has a class. The file is read
 * twice, first to understand the columns and then to store the rows. Holds one row in memory,
 * whatever the table's size. Blocking; not thread-safe.
 */
public final class TableDatasetReader {

  private final UploadOptions options;
  private final Path folder;
  private final ItemStaging staging;
  private final DatasetFaults faults = new DatasetFaults();
  private final @Nullable TagTable form;
  private final @Nullable StagedTags tags;

  private TableDatasetReader(
      UploadOptions options, Path folder, ItemStaging staging, @Nullable TagTable form) {
    this.form = form;
    this.tags = form == null ? null : new StagedTags(form.label(), options.mergesClasses());
    this.options = options;
    this.folder = folder;
    this.staging = staging;
  }

  /**
   * Reads a table.
   *
   * @param test a table with test rows, whose columns are found by name
   * @param options what a person decided; the rest is found out from the table
   * @param folder where the items are staged until the returned dataset is closed
   * @param holdOut which rows become test items if there is no test table
   * @throws io.trainyard.contract.error.TrainyardException INVALID_DATASET if the table is rejected
   *     as a whole
   */
  public static ParsedDataset read(
      ProfiledTable table,
      Optional<DatasetFile> test,
      UploadOptions options,
      Path folder,
      StagingLimits limits,
      HoldOut holdOut)
      throws IOException {
    ItemStaging staging = ItemStaging.open(folder, limits, holdOut);
    staging.classes().mergeSimilar(options.mergesClasses());
    try {
      if (options.predict() != LabelKind.TAGS) {
        return new TableDatasetReader(options, folder, staging, null).read(table, test);
      }
      try (TagTable form = new TagTable(table, options, folder)) {
        ProfiledTable plain = form.plain(table);
        ParsedDataset read =
            new TableDatasetReader(form.applyTo(options), folder, staging, form).read(plain, test);
        for (DataWarning note : form.notes()) {
          read = read.with(note);
        }
        return read;
      }
    } catch (TrainyardException e) {
      staging.close();
      throw TagColumn.offeredIn(e, table, options);
    } catch (IOException | RuntimeException e) {
      staging.close();
      throw e;
    }
  }

  private ParsedDataset read(ProfiledTable table, Optional<DatasetFile> test) throws IOException {
    String file = table.text().name();
    if (table.layout().width() < 2) {
      throw DatasetErrors.invalidOption("delimiter", ReasonCode.ONE_COLUMN, file);
    }
    TableArrangement arranging = new TableArrangement(scan(table), test.isPresent());
    List<TableColumn> columns = arranging.columns();
    List<TableColumn> inputs = inputs(columns);
    List<TableColumn> textColumns = columns.stream().filter(TableColumn::text).toList();
    StagedTexts texts =
        new StagedTexts(
            textColumns.stream().map(TableColumn::name).toList(),
            new TextSlots(textColumns.stream().map(TableColumn::textBytes).toList()));
    TableColumn classes = classColumn(columns);
    RowStaging rows = new RowStaging(staging, faults, new StagedCells(inputs), texts);
    int[] textPositions = textColumns.stream().mapToInt(TableColumn::index).toArray();
    rows.addAll(
        table,
        ImportCellReader.of(inputs),
        textPositions,
        classes.index(),
        new LabelCells(classes, classes.syntax(), tags),
        DestinationSplit.TRAINING,
        arranging.recorder(table.layout(), test.isPresent() ? file : ""));
    if (test.isPresent()) {
      try (ProfiledTable given =
          ProfiledTable.open(
              test.get().withLabelLists(TagSurvey.possibleColumns(options)),
              folder,
              null,
              options.header(),
              table.layout().names())) {
        ProfiledTable other = form == null ? given : form.plain(given);
        List<TableColumn> needed = new ArrayList<>(inputs);
        needed.addAll(textColumns);
        needed.add(classes);
        int[] found = find(table, needed, other);
        ImportCellReader cells =
            ImportCellReader.in(other, inputs, Arrays.copyOf(found, inputs.size()));
        int last = found.length - 1;
        NumericColumnFormat syntax = classes.syntax();
        rows.addAll(
            other,
            cells,
            Arrays.copyOfRange(found, inputs.size(), last),
            found[last],
            new LabelCells(
                classes,
                syntax == null
                    ? null
                    : ColumnDetection.syntaxIn(other.profiles(), found[last], syntax),
                tags),
            DestinationSplit.TEST,
            arranging.recorder(other.layout(), test.get().name()));
      }
    }
    List<String> warnings =
        TableWarnings.of(table, columns, withLabelOf(table), rows.withoutClass());
    ParsedDataset dataset = toDataset(table, arranging, texts, rows.samples(), warnings);
    return tags == null ? dataset : tags.applyTo(dataset);
  }

  private TableScan scan(ProfiledTable table) throws IOException {
    List<TableColumn> columns =
        ColumnDetection.understand(
            table.layout(),
            table.profiles(),
            withLabelOf(table),
            () -> table.rows((line, cells) -> {}));
    TableColumn label = classColumn(columns);
    LabelCells labels = new LabelCells(label, label.syntax(), tags);
    // Staging reports the ragged rows.
    return new TableScan(
        table.text().name(),
        table.layout(),
        columns,
        options,
        () -> table.rows((line, cells) -> {}),
        row -> labels.value(row.cell(label.index())));
  }

  /** Some formats say that their last column is the label. */
  private UploadOptions withLabelOf(ProfiledTable table) {
    if (!table.text().hasLabelLast()
        || options.label() != null
        || options.columnUses().containsValue(ColumnUse.CLASS)) {
      return options;
    }
    Map<String, String> fields = options.fields();
    fields.put("label", table.layout().names().get(table.layout().width() - 1));
    if (options.predict() == null && table.text().hasClassesLast()) {
      fields.put("predict", "classes");
    }
    return UploadOptions.of(fields);
  }

  /** The columns that become numbers. */
  private static List<TableColumn> inputs(List<TableColumn> columns) {
    return columns.stream().filter(column -> column.isInput() && !column.text()).toList();
  }

  private static TableColumn classColumn(List<TableColumn> columns) {
    return columns.stream().filter(c -> c.use() == ColumnUse.CLASS).findFirst().orElseThrow();
  }

  /** Finds the columns of a table in another one: by name or, without a header, by position. */
  private static int[] find(ProfiledTable table, List<TableColumn> columns, ProfiledTable other) {
    if (!other.layout().header() && other.layout().width() == table.layout().width()) {
      return columns.stream().mapToInt(TableColumn::index).toArray();
    }
    int[] found = other.layout().find(columns.stream().map(TableColumn::name).toList());
    List<String> missing =
        IntStream.range(0, found.length)
            .filter(i -> found[i] < 0)
            .mapToObj(i -> columns.get(i).name())
            .toList();
    if (!missing.isEmpty()) {
      throw TrainyardException.of(
          ErrorCode.INVALID_DATASET,
          CodedReason.of(
              ReasonCode.COLUMNS_MISSING, other.text().name(), String.join(", ", missing)),
          table.text().name());
    }
    return found;
  }

  private ParsedDataset toDataset(
      ProfiledTable table,
      TableArrangement arranging,
      StagedTexts texts,
      List<ItemSample> samples,
      List<String> warnings)
      throws IOException {
    List<TableColumn> columns = arranging.columns();
    List<String> all = new ArrayList<>(warnings);
    all.addAll(texts.warnings());
    TableColumn label = classColumn(columns);
    all.addAll(DatasetCheck.check(staging, faults, label.isNumberLabel() || tags != null));
    List<TableColumn> inputs = inputs(columns);
    int rowBytes =
        new StagedCells(inputs).bytes() + texts.bytes() + LabelCells.bytes(label.isNumberLabel());
    StagedItems training = staging.trainingItems(rowBytes);
    Optional<StagedItems> test = staging.testItems(rowBytes);
    SplitChoice choice =
        new SplitChoice(
            staging.pool(rowBytes, label.isNumberLabel(), tags == null ? null : tags.ofItems()),
            staging.holdOut());
    Arrangement arrangement = arranging.arrange(staging, choice, inputs);
    NumberLabel number =
        label.isNumberLabel()
            ? StagedNumberLabels.fit(
                label.name(), training, arrangement.splits(), Optional.empty(), test)
            : null;
    if (number != null) {
      all.addAll(StagedNumberLabels.warnings(label.name(), number));
    }
    TablePreparation preparation =
        new TablePreparation(
            TrainingStatistics.inputs(
                training, arrangement.splits(), inputs, example(samples), texts),
            table.layout().names(),
            table.layout().header(),
            label.name(),
            table.delimiter(),
            texts.columns(),
            number,
            tags == null ? null : tags.label());
    all.addAll(TableWarnings.ofCategories(preparation.inputs(), inputs));
    CategoryRenumbering trained = new CategoryRenumbering(preparation, inputs);
    return new ParsedDataset(
        DatasetManifest.TABULAR_CLASSIFICATION,
        new TableItemSource(training, trained),
        Optional.empty(),
        test.map(items -> new TableItemSource(items, trained)),
        choice.previewBalance(arrangement.splits()),
        preparation.features(),
        preparation.learnedColumns(),
        samples,
        faults.count(),
        faults.first(),
        all,
        preparation,
        columns.stream().map(ColumnPreviews::of).toList(),
        arrangement,
        staging::close);
  }

  /** The cells of the first row that has the fewest gaps. */
  private static List<String> example(List<ItemSample> samples) {
    return samples.stream()
        .map(ItemSample::values)
        .filter(values -> values != null)
        .min(Comparator.comparingInt(values -> Collections.frequency(values, "")))
        .orElseThrow();
  }
}
