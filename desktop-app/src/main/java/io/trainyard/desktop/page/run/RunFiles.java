package io.trainyard.desktop.page.run;

import io.trainyard.client.RunsClient;
import io.trainyard.contract.codec.Csv;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.UserNotifications.Action;
import io.trainyard.desktop.context.UserNotifications.Kind;
import io.trainyard.desktop.control.FileChoosers;
import io.trainyard.desktop.shared.curves.RunTelemetry;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import io.trainyard.system.file.FileNames;
import io.trainyard.system.file.PatientFiles;
import io.trainyard.system.script.queue.FileList;
import java.awt.image.BufferedImage;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.embed.swing.SwingFXUtils;
import javafx.scene.Node;
import javafx.scene.SnapshotParameters;
import javafx.scene.paint.Color;
import javafx.scene.transform.Transform;
import javafx.stage.FileChooser;
import javafx.stage.Window;
import javax.imageio.ImageIO;
import org.jspecify.annotations.Nullable;

/**
 * Saves the report, the metrics, the charts or a file of the shown run.
 *
 * @param saveDialog asks for the file to write; null if the user cancels
 * @param browser opens an address with the program that the system has for it
 */
record RunFiles(
    PageContext context,
    RunViewModel viewModel,
    Function<FileChooser, @Nullable File> saveDialog,
    Consumer<String> browser) {
  /** Keeps exported charts sharp in print and on high-resolution screens. */
  private static final double CHART_SCALE = 2;

  /** Writes a file about a run. Blocking. */
  private interface Export {
    void write(RunView run, Path file) throws IOException;
  }

  void saveReport() {
    save("html", (run, file) -> runs().downloadReport(run.runId(), file, /* withIds= */ false));
  }

  void saveMetrics() {
    save("csv", (run, file) -> writeCsv(runs(), run.runId(), file));
  }

  void saveCharts(Node charts) {
    SnapshotParameters noGround = new SnapshotParameters();
    noGround.setFill(Color.TRANSPARENT);
    noGround.setTransform(Transform.scale(CHART_SCALE, CHART_SCALE));
    BufferedImage picture = SwingFXUtils.fromFXImage(charts.snapshot(noGround, null), null);
    save("png", (run, file) -> writePng(picture, file));
  }

  private static void writePng(BufferedImage picture, Path file) throws IOException {
    if (!ImageIO.write(picture, "png", file.toFile())) {
      throw new IOException("This Java runtime cannot write PNG files.");
    }
  }

  /** A file of a script can have gigabytes, so it shows its progress and can be cancelled. */
  void save(ScriptFile kept) {
    RunView run = viewModel.run().get();
    FileChooser chooser = FileChoosers.file(context.texts().get("run.export"));
    chooser.setInitialFileName(
        FileNames.of(kept.name().substring(kept.name().lastIndexOf('/') + 1)));
    File file = run == null ? null : saveDialog.apply(chooser);
    if (run != null && file != null) {
      context.run(
          context.texts().get("script.saveFile", kept.name()),
          progress -> downloads(run).save(kept, file.toPath(), progress::reportBytes),
          saved -> savedFiles(file.toPath(), saved ? List.of() : List.of(kept.name())));
    }
  }

  void saveAll(Window over) {
    RunView run = viewModel.run().get();
    String title = context.texts().get("script.saveAll");
    File parent = run == null ? null : FileChoosers.folder(title, over);
    if (run != null && parent != null) {
      context.run(
          title,
          progress -> downloads(run).saveAll(parent.toPath(), RunTexts.name(run), progress),
          saved -> savedFiles(saved.folder(), saved.skipped()));
    }
  }

  private ScriptDownloads downloads(RunView run) {
    return new ScriptDownloads(context.client(), run.runId());
  }

  /** No offer to open them: they may be another person's programs. */
  private void savedFiles(Path place, List<String> skipped) {
    if (skipped.isEmpty()) {
      context.succeeded(context.texts().get("script.saved"), place.toString());
    } else {
      context.warn(context.texts().get("script.notSaved", FileList.of(skipped)), place.toString());
    }
  }

  private RunsClient runs() {
    return context.client().runs();
  }

  private void save(String ending, Export export) {
    Translations texts = context.texts();
    RunView run = viewModel.run().get();
    FileChooser chooser = FileChoosers.file(texts.get("run.export"));
    chooser.setInitialFileName(FileNames.of(viewModel.title().get()) + "." + ending);
    chooser.getExtensionFilters().add(new FileChooser.ExtensionFilter(ending, "*." + ending));
    File file = run == null ? null : saveDialog.apply(chooser);
    if (run != null && file != null) {
      context.perform(
          texts.get("run.export"), () -> export.write(run, file.toPath()), () -> saved(file));
    }
  }

  private void saved(File file) {
    Translations texts = context.texts();
    Action open =
        new Action(
            texts.get("run.export.open"), () -> browser.accept(file.toPath().toUri().toString()));
    context
        .notifications()
        .show(Kind.SUCCESS, texts.get("run.export.done"), file.toString(), List.of(open));
  }

  /**
   * Writes all metrics of a run, one line per measured value: {@code
   * figure,attempt,iteration,at,value}. The file is written atomically.
   */
  static Path writeCsv(RunsClient runs, String runId, Path file) throws IOException {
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
            .forEach(point ->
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
}
