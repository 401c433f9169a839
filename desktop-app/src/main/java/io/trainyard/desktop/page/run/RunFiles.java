package io.trainyard.desktop.page.run;

import io.trainyard.client.RunsClient;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.control.FileChoosers;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.task.TaskProgressReporter;
import io.trainyard.desktop.text.Translations;
import java.awt.image.BufferedImage;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Function;
import javafx.embed.swing.SwingFXUtils;
import javafx.scene.Node;
import javafx.scene.SnapshotParameters;
import javafx.scene.paint.Color;
import javafx.scene.transform.Transform;
import javafx.stage.FileChooser;
import org.jspecify.annotations.Nullable;

/**
 * Saves the model, the report, the metrics or the charts of the shown run.
 *
 * @param saveDialog asks for the file to write; null if the user cancels
 */
record RunFiles(
    PageContext context, RunViewModel viewModel, Function<FileChooser, @Nullable File> saveDialog) {
  /** Keeps exported charts sharp in print and on high-resolution screens. */
  private static final double CHART_SCALE = 2;

  /** Writes a file about a run. Blocking. */
  private interface Writer {
    void write(RunView run, Path file, TaskProgressReporter progress) throws IOException;
  }

  void saveModel() {
    save(
        "-onnx",
        "zip",
        (run, file, progress) ->
            context
                .connection()
                .client()
                .models()
                .downloadOnnx(
                    Objects.requireNonNull(run.result()).modelId(),
                    file,
                    (bytes, total) ->
                        progress.report(
                            total > 0 ? (double) bytes / total : TaskProgressReporter.UNKNOWN,
                            "")));
  }

  void saveReport() {
    save("", "html", (run, file, progress) -> runs().downloadReport(run.runId(), file));
  }

  void saveMetrics() {
    save("", "csv", (run, file, progress) -> ChartExport.csv(runs(), run.runId(), file));
  }

  void saveCharts(Node charts) {
    SnapshotParameters noGround = new SnapshotParameters();
    noGround.setFill(Color.TRANSPARENT);
    noGround.setTransform(Transform.scale(CHART_SCALE, CHART_SCALE));
    BufferedImage picture = SwingFXUtils.fromFXImage(charts.snapshot(noGround, null), null);
    save("", "png", (run, file, progress) -> ChartExport.png(picture, file));
  }

  private RunsClient runs() {
    return context.connection().client().runs();
  }

  private void save(String suffix, String ending, Writer writer) {
    Translations texts = context.texts();
    RunView run = viewModel.run().get();
    FileChooser chooser = FileChoosers.file(texts.get("run.export"));
    chooser.setInitialFileName(viewModel.title().get() + suffix + "." + ending);
    chooser.getExtensionFilters().add(new FileChooser.ExtensionFilter(ending, "*." + ending));
    File file = run == null ? null : saveDialog.apply(chooser);
    if (run != null && file != null) {
      context.run(
          texts.get("run.export"),
          progress -> {
            writer.write(run, file.toPath(), progress);
            return file;
          },
          done -> context.succeeded(texts.get("run.export.done"), done.toString()));
    }
  }
}
