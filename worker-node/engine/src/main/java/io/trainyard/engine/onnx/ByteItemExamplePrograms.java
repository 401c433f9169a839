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
      model = onnxruntime.InferenceSession("model.onnx")
      label, probabilities = model.run(None, {"items": item})
      print(label[0], probabilities[0].max())
      """;

  private static final String JAVA_SCRIPT =
      """
      import { readFileSync } from "node:fs";
      import * as ort from "onnxruntime-node";

      const item = new ort.Tensor("uint8", new Uint8Array(readFileSync(process.argv[2])), [1, SHAPE]);
      const model = await ort.InferenceSession.create("model.onnx");
      const { label, probabilities } = await model.run({ items: item });
      console.log(label.data[0], Math.max(...probabilities.data));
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
          var answer = runtime.createSession("model.onnx").run(Map.of("items", item));
          float[] probabilities = ((float[][]) answer.get(1).getValue())[0];
          System.out.println(((String[]) answer.get(0).getValue())[0] + " "
              + IntStream.range(0, probabilities.length).mapToDouble(i -> probabilities[i]).max().getAsDouble());
        }
      }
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
