package io.trainyard.engine.onnx;

/** The example programs for models of recordings. They read a line for each step. */
final class RecordingExamplePrograms {
  private static final String PYTHON =
      """
      import sys

      import numpy as np
      import onnxruntime

      steps = np.loadtxt(sys.argv[1], delimiter=",", ndmin=2)
      inputs = {"recordings": steps.T[np.newaxis].copy()}
      """;

  private static final String JAVA_SCRIPT =
      """
      import { readFileSync } from "node:fs";
      import * as ort from "onnxruntime-node";

      const steps = readFileSync(process.argv[2], "utf8").trim().split("\\n").map((line) => line.split(","));
      const values = steps[0].flatMap((_, channel) => steps.map((step) => Number(step[channel])));
      const shape = [1, steps[0].length, steps.length];
      const inputs = { recordings: new ort.Tensor("float64", Float64Array.from(values), shape) };
      """;

  private static final String JAVA =
      """
      import ai.onnxruntime.*;
      import java.nio.file.*;
      import java.util.Map;
      import java.util.stream.IntStream;

      public class Classify {
        public static void main(String[] args) throws Exception {
          var steps = Files.readString(Path.of(args[0])).strip().lines().map(line -> line.split(",")).toList();
          double[][] channels = IntStream.range(0, steps.get(0).length)
              .mapToObj(channel -> steps.stream().mapToDouble(step -> Double.parseDouble(step[channel])).toArray())
              .toArray(double[][]::new);
          var runtime = OrtEnvironment.getEnvironment();
          var inputs = Map.of("recordings", OnnxTensor.createTensor(runtime, new double[][][] {channels}));
      """;

  static final ExamplePrograms PROGRAMS = new ExamplePrograms(PYTHON, JAVA_SCRIPT, JAVA);

  private RecordingExamplePrograms() {}
}
