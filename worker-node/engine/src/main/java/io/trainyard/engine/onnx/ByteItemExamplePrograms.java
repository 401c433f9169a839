package io.trainyard.engine.onnx;

import io.trainyard.data.item.ItemShape;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes the example programs for models of items that are neither pictures nor rows. */
final class ByteItemExamplePrograms {
  private static final String PYTHON =
      """
      import sys
      import numpy as np
      import onnxruntime

      item = np.fromfile(sys.argv[1], dtype=np.uint8).reshape(1, SHAPE)
      inputs = {"items": item}
      """;

  private static final String JAVA_SCRIPT =
      """
      import { readFileSync } from "node:fs";
      import * as ort from "onnxruntime-node";

      const item = new ort.Tensor("uint8", new Uint8Array(readFileSync(process.argv[2])), [1, SHAPE]);
      const inputs = { items: item };
      """;

  private static final String JAVA =
      """
      import ai.onnxruntime.*;
      import java.nio.ByteBuffer;
      import java.nio.file.*;
      import java.util.Map;
      import java.util.stream.IntStream;

      public class Classify {
        public static void main(String[] args) throws Exception {
          byte[] bytes = Files.readAllBytes(Path.of(args[0]));
          var runtime = OrtEnvironment.getEnvironment();
          var item = OnnxTensor.createTensor(
              runtime, ByteBuffer.allocateDirect(bytes.length).put(bytes).flip(), new long[] {1, SHAPE}, OnnxJavaType.UINT8);
          var inputs = Map.of("items", item);
      """;

  private ByteItemExamplePrograms() {}

  static ExamplePrograms of(ItemShape shape) {
    Map<String, String> values =
        Map.of(
            "SHAPE",
            shape.dimensions().stream().map(String::valueOf).collect(Collectors.joining(", ")));
    return new ExamplePrograms(
        ExamplePrograms.fill(PYTHON, values),
        ExamplePrograms.fill(JAVA_SCRIPT, values),
        ExamplePrograms.fill(JAVA, values));
  }
}
