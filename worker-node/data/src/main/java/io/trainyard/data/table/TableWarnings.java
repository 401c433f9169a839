package io.trainyard.data.table;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.internal.text.BracketedNote;
import io.trainyard.data.heuristics.AskedColumns;
import io.trainyard.data.staging.NamingNotes;
import io.trainyard.data.table.column.ColumnDetection;
import io.trainyard.data.table.column.ColumnWarnings;
import io.trainyard.data.table.column.TableColumn;
import io.trainyard.data.table.column.WordSurvey;
import java.util.ArrayList;
import java.util.List;

/** What people should know about the way a table was read. */
public final class TableWarnings {
  private static final int COLUMNS_NAMED = 10;

  private TableWarnings() {}

  public static List<String> unlabelled(TableColumn label, long rows) {
    if (rows == 0) {
      return List.of();
    }
    if (label.isNumberLabel()) {
      return List.of(ImportNote.ROWS_WITHOUT_NUMBER.sentence(label.name(), rows));
    }
    return List.of(
        rows == 1
            ? ImportNote.ROW_WITHOUT_CLASS.sentence()
            : ImportNote.ROWS_WITHOUT_CLASS.sentence(rows));
  }

  /** Returns one sentence for each decision that may surprise. */
  static List<String> of(
      ProfiledTable table, List<TableColumn> columns, UploadOptions options, long withoutClass) {
    List<String> warnings = new ArrayList<>(table.text().warnings());
    warnings.addAll(skippedLines(table.notes()));
    int gap = table.emptyColumnBetweenOthers();
    if (gap > 0) {
      warnings.add(ImportNote.EMPTY_COLUMN.sentence(gap));
    }
    TableColumn label = TableColumn.labelAmong(columns);
    if (options.predict() == null) {
      boolean named = AskedColumns.label(options).isPresent();
      warnings.addAll(ColumnWarnings.ofLabel(columns, label, !named));
    }
    warnings.addAll(unlabelled(label, withoutClass));
    addLeftOut(columns, warnings);
    boolean decimalsClear =
        ColumnDetection.areDecimalsClear(table.layout(), table.profiles(), options);
    columns.stream()
        // Tags are not compared cell by cell.
        .filter(column -> column.index() != label.index() || options.predict() != LabelKind.TAGS)
        .flatMap(column -> ColumnWarnings.of(column, decimalsClear).stream())
        .limit(COLUMNS_NAMED)
        .forEach(warnings::add);
    return warnings;
  }

  /** Says which categories are not simply encoded value by value. */
  static List<String> ofCategories(List<InputColumn> inputs, List<TableColumn> columns) {
    List<String> warnings = new ArrayList<>();
    for (int i = 0; i < inputs.size(); i++) {
      if (inputs.get(i) instanceof CategoryInput input) {
        addCategory(input, columns.get(i), warnings);
      }
    }
    return warnings.stream().limit(COLUMNS_NAMED).toList();
  }

  private static void addCategory(CategoryInput input, TableColumn column, List<String> warnings) {
    if (PartValues.areItems(input.parts())) {
      warnings.add(
          ImportNote.READ_AS_LISTS.sentence(
              input.name(), Words.printable(input.parts().get(0).text())));
      return;
    }
    WordSurvey survey = column.profile().survey();
    if (survey.different() > ColumnPreview.MAX_COUNTED
        && survey.different() > input.words().size()) {
      ImportNote note = survey.complete() ? ImportNote.VALUES_RARE : ImportNote.VALUES_COUNTLESS;
      warnings.add(note.sentence(input.name(), survey.different(), input.words().size()));
    }
    if (!input.parts().isEmpty()) {
      List<String> codes = column.words().names();
      String example =
          codes.stream()
              .filter(code -> !code.matches("\\d+|\\D+"))
              .findFirst()
              .orElse(codes.get(0));
      warnings.add(ImportNote.READ_AS_PARTS.sentence(input.name(), Words.printable(example)));
    }
  }

  public static List<String> skippedLines(int lines) {
    return switch (lines) {
      case 0 -> List.of();
      case 1 -> List.of(ImportNote.LINE_SKIPPED.sentence());
      default -> List.of(ImportNote.LINES_SKIPPED.sentence(lines));
    };
  }

  private static void addLeftOut(List<TableColumn> columns, List<String> warnings) {
    List<String> named =
        columns.stream()
            .filter(column -> column.use() == ColumnUse.LEFT_OUT && column.reason() != null)
            .map(column -> BracketedNote.after(column.name(), String.valueOf(column.reason())))
            .toList();
    NamingNotes.of(ImportNote.COLUMNS_LEFT_OUT, named, COLUMNS_NAMED).ifPresent(warnings::add);
  }
}
