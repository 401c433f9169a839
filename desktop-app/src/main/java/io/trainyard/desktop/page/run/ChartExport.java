package io.trainyard.desktop.page.run;

import io.trainyard.client.RunsClient;
import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.desktop.shared.curves.RunTelemetry;
import io.trainyard.system.file.PatientFiles;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.jspecify.annotations.Nullable;

/** Writes metrics and charts of a run to files. Blocks: use it in background tasks only. */
final class ChartExport {
  private ChartExport() {}

  /**
   * Writes all metrics of a run, one line per measured value: {@code
   * figure,attempt,iteration,at,value}. The file appears when it is complete.
   */
  static Path csv(RunsClient runs, String runId, Path file) throws IOException {
    Path part = file.resolveSibling("." + file.getFileName() + UUID.randomUUID() + ".part");
    try {
      try (Writer out = Files.newBufferedWriter(part, StandardCharsets.UTF_8)) {
        out.write("figure,attempt,iteration,at,value\n");
        runs.forEachMetric(runId, metric -> write(metric, out));
      }
      return PatientFiles.move(part, file, StandardCopyOption.REPLACE_EXISTING);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } finally {
      PatientFiles.delete(part);
    }
  }

  private static void write(Metric metric, Writer out) {
    Map<String, @Nullable Double> values = new LinkedHashMap<>();
    if (metric instanceof Metric.Iteration iteration) {
      if (iteration.script() == null) {
        values.put("training_loss", iteration.loss());
        values.put("training_accuracy", iteration.accuracy());
        values.put("learning_rate", iteration.learningRate());
        values.put("images_per_second", iteration.imagesPerSecond());
      } else {
        iteration
            .script()
            .points()
            .forEach(
                point ->
                    write(
                        point.values(),
                        metric.attempt(),
                        point.step(),
                        Instant.ofEpochMilli(point.at()),
                        out));
      }
      Metric.WorkerLoad load = iteration.load();
      if (load != null) {
        values.put("processor_percent", RunTelemetry.processorPercent(load));
        values.put("memory_megabytes", RunTelemetry.memoryMegabytes(load));
      }
    } else if (metric instanceof Metric.Epoch epoch) {
      values.put("validation_loss", epoch.validationLoss());
      values.put("validation_accuracy", epoch.validationAccuracy());
      values.put("validation_error", Score.errorOf(epoch.validationScore()));
    }
    write(values, metric.attempt(), metric.iteration(), metric.at(), out);
  }

  private static void write(
      Map<String, ? extends @Nullable Double> values,
      int attempt,
      long iteration,
      Instant at,
      Writer out) {
    try {
      for (var figure : values.entrySet()) {
        if (figure.getValue() != null) {
          // A script chooses its own names.
          Stream<?> cells =
              Stream.of(Csv.asText(figure.getKey()), attempt, iteration, at, figure.getValue());
          out.write(Csv.unixLine(cells.map(Object::toString).toList(), ','));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Path png(BufferedImage picture, Path file) throws IOException {
    if (!ImageIO.write(picture, "png", file.toFile())) {
      throw new IOException("This Java runtime cannot write PNG files.");
    }
    return file;
  }
}
