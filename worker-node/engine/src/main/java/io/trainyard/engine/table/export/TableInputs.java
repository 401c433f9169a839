package io.trainyard.engine.table.export;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.CellPart;
import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.engine.export.OnnxInputs;
import io.trainyard.engine.export.Templates;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.novelty.RareCategories;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The ONNX inputs for a row: its columns, and its texts if it has any. */
record TableInputs(TablePreparation table, Optional<TextInputs> texts) implements OnnxInputs {
  private static final int MAX_WORDS = 100;

  @Override
  public String addTo(OnnxGraph graph, WeightsSource weights) throws IOException {
    return texts.isPresent() ? texts.get().add(graph, weights) : ColumnInputs.add(graph, table);
  }

  @Override
  public Templates templates() {
    List<InputColumn> filled = ExampleRowCode.filledColumns(table);
    Templates columns =
        (ColumnInputs.isSeparate(table) ? separate(filled) : wide(filled))
            .over(Templates.beside(TableInputs.class))
            .with("argument", " TEXT".repeat(table.texts().size()))
            .with("cells", ExampleRowCode.pairs(filled))
            .with("oldestRuntime", hasParts() ? "1.18" : "1.16")
            .with("hasColumns", !table.inputs().isEmpty())
            .withOptional("rareColumns", rareColumns())
            .with("hasTexts", texts.isPresent());
    return texts.map(inputs -> inputs.addTo(columns)).orElse(columns);
  }

  private @Nullable String rareColumns() {
    List<String> names =
        ColumnInputs.only(CategoryInput.class, table)
            .filter(column -> column.values().stream().anyMatch(RareCategories::isPlaceholder))
            .map(column -> Templates.cell(column.name()))
            .toList();
    return names.isEmpty() ? null : String.join(", ", names);
  }

  private boolean hasParts() {
    return ColumnInputs.only(CategoryInput.class, table)
        .anyMatch(column -> !column.parts().isEmpty());
  }

  private static Templates separate(List<InputColumn> columns) {
    return Templates.beside(TableInputs.class, "separate/")
        .with("javaCells", ExampleRowCode.javaArrays(columns))
        .with(
            "columns",
            columns.stream()
                .map(
                    column -> Map.of("name", Templates.cell(column.name()), "value", value(column)))
                .toList());
  }

  private Templates wide(List<InputColumn> filled) {
    int numbers = lines(NumberInput.class).size();
    int categories = lines(CategoryInput.class).size();
    return Templates.beside(TableInputs.class, "wide/")
        .with("javaCells", ExampleRowCode.javaArguments(filled))
        .withOptional("numbers", numbers > 0 ? numbers : null)
        .withOptional("categories", categories > 0 ? categories : null);
  }

  private static String value(InputColumn column) {
    if (column instanceof CategoryInput category) {
      List<String> items =
          category.parts().stream()
              .filter(part -> part.kind() == CellPart.Kind.ITEM)
              .map(CellPart::text)
              .toList();
      String intro = items.isEmpty() ? "" : "a list with \\|, ; or , between its items: ";
      return intro
          + (items.isEmpty() ? category.words() : items)
              .stream()
                  .filter(word -> !RareCategories.isPlaceholder(word))
                  .limit(MAX_WORDS)
                  .map(word -> Templates.cell(word) + ", ")
                  .collect(Collectors.joining())
          + "or another text";
    }
    return switch (((NumberInput) column).syntax()) {
      case DECIMAL_POINT, DECIMAL_COMMA -> "a number" + TableExport.zeros((NumberInput) column);
      case YES_NO -> "1 for yes, 0 for no";
      case DATE_YEAR_FIRST, DATE_DAY_FIRST, DATE_MONTH_FIRST ->
          "seconds since 1970 in UTC (from 1979 on also ms, µs or ns)";
      case TIME -> "seconds since midnight";
    };
  }

  /** For a wide table, returns files that list the columns of each input. */
  @Override
  public Map<String, String> files() {
    Map<String, String> files = new LinkedHashMap<>();
    if (!ColumnInputs.isSeparate(table)) {
      files.put("numbers.txt", String.join("", lines(NumberInput.class)));
      files.put("texts.txt", String.join("", lines(CategoryInput.class)));
      files.values().removeIf(String::isEmpty);
    }
    return files;
  }

  private List<String> lines(Class<? extends InputColumn> kind) {
    return ColumnInputs.only(kind, table).map(column -> Words.safe(column.name()) + "\n").toList();
  }
}
