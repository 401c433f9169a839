package io.trainyard.engine.onnx;

import io.trainyard.contract.dataset.InputColumn;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.contract.dataset.TablePreparation;
import java.util.List;
import java.util.stream.Stream;

/** Writes the example programs for models of tables with one input for all numbers or texts. */
final class WideTableExamplePrograms {
  private static final int EXAMPLES = 2;

  private static final String PYTHON =
      """
      import numpy as np
      import onnxruntime

      row = {CELLS}  # the other columns are gaps

      def cells(file, gap, kind):
          with open(file, encoding="utf-8") as names:
              return np.array([[row.get(name.rstrip("\\n"), gap) for name in names]], kind)

      inputs = {INPUTS}
      """;

  private static final String JAVA_SCRIPT =
      """
      import { readFileSync } from "node:fs";
      import * as ort from "onnxruntime-node";

      const row = {CELLS}; // the other columns are gaps
      const tensor = (file, gap, type) => {
        const names = readFileSync(file, "utf8").trimEnd().split("\\n");
        return new ort.Tensor(type, names.map((name) => row[name] ?? gap), [1, names.length]);
      };
      const inputs = {INPUTS};
      """;

  private static final String JAVA =
      """
      import ai.onnxruntime.*;
      import java.nio.file.*;
      import java.util.*;
      import java.util.stream.IntStream;

      public class Classify {
        public static void main(String[] args) throws Exception {
          Map<String, Object> row = Map.of(CELLS); // the other columns are gaps
          var runtime = OrtEnvironment.getEnvironment();
          var inputs = new HashMap<String, OnnxTensor>();
          INPUTS
      """;

  private static final String JAVA_NUMBERS =
      """
      double[] numbers = Files.readAllLines(Path.of("numbers.txt")).stream()
              .mapToDouble(name -> (double) row.getOrDefault(name, Double.NaN)).toArray();
          inputs.put("numbers", OnnxTensor.createTensor(runtime, new double[][] {numbers}));\
      """;

  private static final String JAVA_TEXTS =
      """
      String[] cells = Files.readAllLines(Path.of("texts.txt")).stream()
              .map(name -> (String) row.getOrDefault(name, "")).toArray(String[]::new);
          inputs.put("texts", OnnxTensor.createTensor(runtime, new String[][] {cells}));\
      """;

  private WideTableExamplePrograms() {}

  /** The programs leave the other columns empty. */
  static List<InputColumn> filledColumns(TablePreparation table) {
    return Stream.of(NumberInput.class, CategoryInput.class)
        .flatMap(kind -> ColumnInputs.only(kind, table).limit(EXAMPLES))
        .map(InputColumn.class::cast)
        .toList();
  }

  static ExamplePrograms of(TablePreparation table) {
    List<InputColumn> some = filledColumns(table);
    return new ExamplePrograms(
        program(
            PYTHON,
            inputs(
                table,
                "\"numbers\": cells(\"numbers.txt\", np.nan, float)",
                "\"texts\": cells(\"texts.txt\", \"\", str)",
                ", "),
            ExampleRowCode.pairs(some)),
        program(
            JAVA_SCRIPT,
            inputs(
                table,
                "numbers: tensor(\"numbers.txt\", NaN, \"float64\")",
                "texts: tensor(\"texts.txt\", \"\", \"string\")",
                ", "),
            ExampleRowCode.pairs(some)),
        program(
            JAVA,
            inputs(table, JAVA_NUMBERS, JAVA_TEXTS, "\n    "),
            ExampleRowCode.javaArguments(some)));
  }

  /** The cells come last, because the name of a column may contain anything. */
  private static String program(String template, String inputs, String cells) {
    return template.replace("INPUTS", inputs).replace("CELLS", cells);
  }

  private static String inputs(
      TablePreparation table, String numbers, String texts, String separator) {
    boolean hasNumbers = ColumnInputs.only(NumberInput.class, table).findAny().isPresent();
    boolean hasTexts = ColumnInputs.only(CategoryInput.class, table).findAny().isPresent();
    return hasNumbers && hasTexts ? numbers + separator + texts : hasNumbers ? numbers : texts;
  }
}
