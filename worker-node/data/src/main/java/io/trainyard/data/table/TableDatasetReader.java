package io.trainyard.data.table;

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
import io.trainyard.data.heuristics.AskedColumns;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.split.SplitChoice;
import io.trainyard.data.split.SplitItems;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.cell.Unit;
import io.trainyard.data.table.column.ColumnDetection;
import io.trainyard.data.table.column.ColumnPreviews;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.column.ZeroWarnings;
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
import java.util.stream.Stream;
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

  /** Finds the columns of a test table by name. Throws INVALID_DATASET if it rejects the table. */
  public static ParsedDataset read(ProfiledTable table, Upload upload) throws IOException {
    UploadOptions options = upload.options();
    Path folder = upload.folder();
    Optional<DatasetFile> test = upload.test();
    ItemStaging staging = upload.openStaging();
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
    table.checkGaps();
    TableArrangement arranging = new TableArrangement(scan(table));
    List<TableColumn> columns = arranging.columns();
    List<TableColumn> inputs = inputs(columns);
    List<TableColumn> textColumns = columns.stream().filter(TableColumn::text).toList();
    StagedTexts texts =
        new StagedTexts(
            textColumns.stream().map(TableColumn::name).toList(),
            new TextSlots(textColumns.stream().map(TableColumn::textBytes).toList()));
    TableColumn classes = TableColumn.labelAmong(columns);
    List<Unit> units =
        Stream.concat(inputs.stream(), Stream.of(classes)).map(TableColumn::unit).toList();
    RowStaging rows = new RowStaging(staging, new StagedCells(inputs), texts, units);
    int[] textPositions = textColumns.stream().mapToInt(TableColumn::index).toArray();
    rows.addAll(
        table,
        ImportCellReader.of(inputs),
        textPositions,
        classes.index(),
        new LabelCells(classes, classes.syntax(), tags),
        Split.TRAINING,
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
            Split.TEST,
            arranging.recorder(other.layout(), test.get().name()));
      }
    }
    List<String> warnings =
        TableWarnings.of(table, columns, withLabelOf(table), rows.withoutClass());
    ParsedDataset dataset = toDataset(table, arranging, texts, rows.samples(), warnings);
    for (DataWarning guess : guessesAboutZeros(classes, inputs)) {
      dataset = dataset.with(guess);
    }
    return tags == null ? dataset : tags.applyTo(dataset);
  }

  private List<DataWarning> guessesAboutZeros(TableColumn label, List<TableColumn> inputs) {
    List<TableColumn> used = Stream.concat(Stream.of(label), inputs.stream()).toList();
    return Stream.concat(
            ZeroWarnings.ofGaps(label, options).stream(),
            ZeroWarnings.ofDashes(used, options).stream())
        .toList();
  }

  private TableScan scan(ProfiledTable table) throws IOException {
    List<TableColumn> columns =
        ColumnDetection.understand(
            table.layout(), table.profiles(), withLabelOf(table), table.rows());
    TableColumn label = TableColumn.labelAmong(columns);
    LabelCells labels = new LabelCells(label, label.syntax(), tags);
    // Staging reports the ragged rows.
    return new TableScan(
        table.text().name(),
        table.layout(),
        columns,
        options,
        table.rows(),
        row -> labels.value(row.cell(label.index())));
  }

  /** Some formats say that their last column is the label. */
  private UploadOptions withLabelOf(ProfiledTable table) {
    if (!table.text().hasLabelLast() || AskedColumns.label(options).isPresent()) {
      return options;
    }
    Map<String, String> fields = options.fields();
    fields.put("label", table.layout().names().get(table.layout().width() - 1));
    if (options.predict() == null && table.text().hasClassesLast()) {
      fields.put("predict", "classes");
    }
    return UploadOptions.of(fields);
  }

  private static List<TableColumn> inputs(List<TableColumn> columns) {
    return columns.stream().filter(column -> column.isInput() && !column.text()).toList();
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
    TableColumn label = TableColumn.labelAmong(columns);
    all.addAll(staging.check(label.isNumberLabel() || tags != null));
    List<TableColumn> inputs = inputs(columns);
    int rowBytes =
        new StagedCells(inputs).bytes() + texts.bytes() + LabelCells.bytes(label.isNumberLabel());

    SplitChoice choice =
        new SplitChoice(
            staging.pool(rowBytes, label.isNumberLabel(), tags == null ? null : tags.ofItems()),
            staging.holdOut());
    SplitItems split = new SplitItems(staging, choice, arranging.arrange(staging, choice, inputs));
    NumberLabel number = StagedNumberLabels.fit(label.name(), choice.pool(), split.splits(), all);
    TablePreparation preparation =
        new TablePreparation(
            ImputationAndScaling.inputs(split, inputs, example(samples), texts),
            table.layout().names(),
            table.layout().header(),
            label.name(),
            table.delimiter(),
            texts.columns(),
            number,
            tags == null ? null : tags.label(),
            label.unit().certain() ? label.unit().sign() : null);
    all.addAll(TableWarnings.ofCategories(preparation.inputs(), inputs));
    StagedRowEncoder trained = new StagedRowEncoder(preparation, inputs);
    SplitItems.Preview preview =
        new SplitItems.Preview(
            preparation.features(),
            preparation.learnedColumns(),
            samples,
            columns.stream().map(ColumnPreviews::of).toList());
    return split.toDataset(
        DatasetManifest.TABULAR_CLASSIFICATION, trained::items, preparation, preview, all);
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
