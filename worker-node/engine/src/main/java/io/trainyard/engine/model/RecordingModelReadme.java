package io.trainyard.engine.model;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.SeriesPreparation;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes the README of an LSTM for recordings, with a program for plain DL4J. */
final class RecordingModelReadme {
  private static final String ABOUT =
      """
      A recording has these channels, in this order: %s. The program standardises them and \
      stretches them to %d steps. RECORDING is a text file with a line for each step, which has \
      the values of the channels with commas between them, and no gaps.

      """;

  private static final String PROGRAM =
      """
      public class Classify {
        public static void main(String[] args) throws Exception {
          var network = org.deeplearning4j.util.ModelSerializer.restoreMultiLayerNetwork(new java.io.File(args[0]));{setUp}
          double[] means = {%s};
          double[] deviations = {%s};
          int steps = %d;
          var rows = java.nio.file.Files.readString(java.nio.file.Path.of(args[1])).strip().lines()
              .map(line -> java.util.Arrays.stream(line.split(",")).mapToDouble(Double::parseDouble).toArray()).toList();
          float[][][] item = new float[1][means.length][steps];
          for (int step = 0; step < steps; step++) {
            double at = (double) step * (rows.size() - 1) / (steps - 1);
            double[] before = rows.get((int) at), after = rows.get((int) Math.ceil(at));
            for (int channel = 0; channel < means.length; channel++) {
              double value = before[channel] + (at - (int) at) * (after[channel] - before[channel]);
              item[0][channel][step] = (float) ((value - means[channel]) / deviations[channel]);
            }
          }
          var output = {method}(org.nd4j.linalg.factory.Nd4j.createFromArray(item));
          try (var zip = new java.util.zip.ZipFile(args[0])) {
            var labels = new String(zip.getInputStream(zip.getEntry("labels.txt")).readAllBytes(), "UTF-8").lines().toList();
            {print}
          }
        }
      }
      """;

  private RecordingModelReadme() {}

  static String of(ModelProvenance provenance, SeriesPreparation series) {
    String program =
        new Dl4jAnswerCode(provenance)
            .complete(
                PROGRAM.formatted(
                    list(series, Feature::mean), list(series, Feature::deviation), series.steps()),
                Dl4jAnswerCode.PRINT_LABEL);
    return ReadmeText.start(provenance)
        + ABOUT.formatted(list(series, channel -> Words.safe(channel.name())), series.steps())
        + ReadmeText.program(provenance, "MODEL.zip RECORDING", "recording", program);
  }

  private static String list(SeriesPreparation series, Function<Feature, Object> value) {
    return series.channels().stream()
        .map(value)
        .map(String::valueOf)
        .collect(Collectors.joining(", "));
  }
}
