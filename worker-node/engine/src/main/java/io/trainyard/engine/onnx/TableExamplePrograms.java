package io.trainyard.engine.onnx;

import io.trainyard.contract.dataset.TablePreparation;

/** Writes the example programs for models of tables in which each column has its own input. */
final class TableExamplePrograms {
  private static final String PYTHON =
      """
      import numpy as np
      import onnxruntime

      row = {CELLS}
      inputs = {name: np.array([[cell]], str if isinstance(cell, str) else float) for name, cell in row.items()}
      """;

  private static final String JAVA_SCRIPT =
      """
      import * as ort from "onnxruntime-node";

      const row = {CELLS};
      const inputs = {};
      for (const [name, cell] of Object.entries(row)) {
        inputs[name] = new ort.Tensor(typeof cell === "string" ? "string" : "float64", [cell], [1, 1]);
      }
      """;

  private static final String JAVA =
      """
      import ai.onnxruntime.*;
      import java.util.*;
      import java.util.stream.IntStream;

      public class Classify {
        public static void main(String[] args) throws Exception {
          Object[][] row = {CELLS};
          var runtime = OrtEnvironment.getEnvironment();
          var inputs = new HashMap<String, OnnxTensor>();
          for (Object[] cell : row) {
            Object value = cell[1] instanceof String text ? new String[][] {{text}} : new double[][] {{(double) cell[1]}};
            inputs.put((String) cell[0], OnnxTensor.createTensor(runtime, value));
          }
      """;

  private static final String CELLS = "CELLS";

  private TableExamplePrograms() {}

  static ExamplePrograms of(TablePreparation table) {
    return new ExamplePrograms(
        PYTHON.replace(CELLS, ExampleRowCode.pairs(table.inputs())),
        JAVA_SCRIPT.replace(CELLS, ExampleRowCode.pairs(table.inputs())),
        JAVA.replace(CELLS, ExampleRowCode.javaArrays(table.inputs())));
  }
}
