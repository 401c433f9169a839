package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.forecast.Horizon;
import io.trainyard.contract.forecast.SeriesPreview;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of an upload before it becomes a dataset.
 *
 * @param kind the kind in the future manifest
 * @param itemShape up to three dimensions: rows, columns and channels
 * @param columns names of a table's numeric columns; empty for pictures
 * @param items number of valid items, including test items
 * @param testItems number of test items, uploaded or held out by {@code testShare}; if 0, one item
 *     in six is held out when the upload is published
 * @param balance number of items of each class
 * @param faults number of invalid items
 * @param firstFaults the first {@value #FAULTS_SHOWN} of them
 * @param warnings oddities that do not prevent training, one sentence each
 * @param samples some items for display
 * @param tableColumns all columns of a table and what becomes of them; empty for pictures
 * @param numberLabel set if the label is a number, which counts as one class with the name of its
 *     column
 * @param dataWarnings those of the warnings that concern the honesty of scores, with their options
 * @param tagLabel set if the label is tags, each of which counts as a class
 * @param foldsLearnAll as in {@link DatasetView}
 * @param horizon set for a forecast, whose items are the examples for its network and not the rows
 * @param series set for a forecast
 * @param boxLabel null unless the label is boxes
 */
public record UploadPreview(
    String kind,
    List<Integer> itemShape,
    List<String> columns,
    long items,
    long testItems,
    List<ClassCount> balance,
    long faults,
    List<DatasetFault> firstFaults,
    List<String> warnings,
    List<ItemSample> samples,
    List<ColumnPreview> tableColumns,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable NumberLabel numberLabel,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<DataWarning> dataWarnings,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean foldsLearnAll,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Horizon horizon,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable TagLabel tagLabel,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SeriesPreview series,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable BoxLabel boxLabel) {
  public static final int FAULTS_SHOWN = 20;

  public UploadPreview {
    itemShape = List.copyOf(itemShape);
    columns = List.copyOf(columns);
    balance = List.copyOf(balance);
    firstFaults = List.copyOf(firstFaults);
    warnings = List.copyOf(warnings);
    samples = List.copyOf(samples);
    tableColumns = List.copyOf(tableColumns);
    dataWarnings = dataWarnings == null ? List.of() : List.copyOf(dataWarnings);
  }

  /** Returns how many columns of a table are inputs, texts too; null for other data. */
  public @Nullable Integer learnedColumns() {
    return tableColumns.isEmpty()
        ? null
        : (int) tableColumns.stream().filter(ColumnPreview::learned).count();
  }
}
